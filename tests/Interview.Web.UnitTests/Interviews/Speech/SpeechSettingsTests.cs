using Interview.Web.Interviews.Speech;
using Interview.Web.Shared.Configuration;
using Microsoft.Extensions.Configuration;

namespace Interview.Web.UnitTests.Interviews.Speech;

public sealed class SpeechSettingsTests
{
    private const string Chat = "Endpoint=https://chat.example/v1 Key=chat";

    [Fact]
    public void A_chat_model_alone_gets_no_voice() => Assert.Null(Read(Chat));

    [Theory]
    [InlineData("", "chat.example", "chat")]
    [InlineData("SpeechKey=own", "chat.example", "own")]
    [InlineData("SpeechEndpoint=https://speech.example/v1", "speech.example", null)]
    public void The_chat_model_s_key_goes_only_to_its_own_server(string more, string host, string? key)
    {
        var settings = Read($"{Chat} VoiceModel=mouth {more}")!;

        Assert.Equal((host, key), (settings.Endpoint.Host, settings.Key));
    }

    [Theory]
    [InlineData("VoiceModel=mouth", "Interviewer:SpeechEndpoint is empty")]
    [InlineData("SpeechEndpoint=https://speech.example", "Interviewer:SpeechEndpoint has no model")]
    [InlineData("VoiceModel=m SpeechEndpoint=http://speech.example", "Interviewer:SpeechEndpoint is \"http:")]
    public void A_value_that_cannot_be_used_is_named(string settings, string says) =>
        Assert.StartsWith(
            says, Assert.Throws<SettingException>(() => Read(settings)).Message, StringComparison.Ordinal);

    private static SpeechSettings? Read(string settings) => SpeechSettings.Load(new ConfigurationBuilder()
        .AddCommandLine([.. settings.Trim().Split(' ').Select(value => $"Interviewer:{value}")])
        .Build());
}
