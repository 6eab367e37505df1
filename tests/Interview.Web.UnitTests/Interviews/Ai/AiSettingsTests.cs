using System.Globalization;
using Interview.Architecture.Tests;
using Interview.Mocks.Ai;
using Interview.Web.Interviews.Ai;
using Interview.Web.Shared.Configuration;
using Microsoft.Extensions.Configuration;

namespace Interview.Web.UnitTests.Interviews.Ai;

public sealed class AiSettingsTests
{
    private const string Endpoint = "https://models.example/v1";

    [Fact]
    public void A_key_without_an_endpoint_is_sent_nowhere() => Assert.Null(Read("", "model", "key"));

    [Fact]
    public void A_model_alone_means_local_Ollama() =>
        Assert.Equal(new Uri("http://localhost:11434/v1"), Read("", "gemma4", key: null)!.Endpoint);

    [Theory]
    [InlineData(Endpoint)]
    [InlineData("http://localhost:11434/v1")]
    [InlineData("http://127.0.0.1:11434/v1")]
    public void A_server_has_HTTPS_or_is_on_this_machine(string endpoint) =>
        Assert.Equal(new Uri(endpoint), Read(endpoint, "model", key: null)!.Endpoint);

    [Theory]
    [InlineData("http://models.example/v1", "model", "60", "Interviewer:Endpoint is \"http://models.example/v1\"")]
    [InlineData("models.example", "model", "60", "Interviewer:Endpoint is \"models.example\"")]
    [InlineData(Endpoint, "", "60", "Interviewer:Model is empty")]
    [InlineData(Endpoint, "model", "soon", "Interviewer:Timeout is \"soon\"")]
    [InlineData(Endpoint, "model", "0", "Interviewer:Timeout is \"0\"")]
    public void A_value_that_cannot_be_used_is_named(string endpoint, string model, string timeout, string says)
    {
        var refused = Assert.Throws<SettingException>(() => Read(endpoint, model, "key", timeout));

        Assert.StartsWith(says, refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_setting_allows_plain_HTTP_to_a_container_s_host() => Assert.Equal(
        "host.example", Read("http://host.example:11434/v1", "model", key: null, allowsHttp: "true")!.Endpoint.Host);

    [Fact]
    public void The_proxy_waits_longer_than_any_answer_may_take()
    {
        var site = File.ReadAllText(Path.Combine(Repository.Root, "src", "deploy", "nginx.conf"));

        var minutes = site.Split("location / {")[1].Split('}')[0].Split("proxy_read_timeout ")[1].Split("m;")[0];

        Assert.True(int.Parse(minutes, CultureInfo.InvariantCulture) * 60 > AiSettings.MaxTimeoutSeconds);
    }

    [Fact]
    public void A_key_that_was_copied_with_its_line_break_is_not_shown()
    {
        var refused = Assert.Throws<SettingException>(() => Read(Endpoint, "model", "secret\n"));

        Assert.DoesNotContain("secret", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_unknown_reasoning_effort_is_named()
    {
        var refused = Assert.Throws<SettingException>(() => AiServices.ReadSettings(new ConfigurationBuilder()
            .AddCommandLine(
                [$"Interviewer:Endpoint={Endpoint}", "Interviewer:Model=model", "Interviewer:ReasoningEffort=off"])
            .Build()));

        Assert.StartsWith("Interviewer:ReasoningEffort is \"off\"", refused.Message, StringComparison.Ordinal);
    }

    private static AiSettings? Read(
        string endpoint, string model, string? key, string timeout = "60", string? allowsHttp = null) =>
        AiServices.ReadSettings(new ConfigurationBuilder()
            .AddInMemoryCollection(new Dictionary<string, string?>
            {
                ["Interviewer:AllowHttp"] = allowsHttp,
                ["Interviewer:Endpoint"] = endpoint,
                ["Interviewer:Key"] = key,
                ["Interviewer:Model"] = model,
                ["Interviewer:Timeout"] = timeout,
            })
            .Build());
}
