using System.Net;
using Interview.Web.Interviews.Ai;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Solo;
using Interview.Web.Tests.Site.Operating;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Interviews.Ai;

[Collection(nameof(SharedApp))]
public sealed class AiStatusPageTests(App plainApp)
{
    private const string StartPage = "/mock/url-shortener";
    private const string FollowUp = """{"text": "Why?"}""";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("localhost", "127.0.0.1", true)]
    [InlineData("localhost", "192.0.2.1", false)]
    [InlineData("interview.example", "127.0.0.1", false)]
    public async Task Only_a_local_user_sees_the_setup_commands(string host, string clientAddress, bool isShown)
    {
        var html = await GetStartPage(plainApp, host, clientAddress);

        Assert.Equal(isShown, html.Contains("ollama pull", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(200, FollowUp, 16_000, "answered in")]
    [InlineData(200, FollowUp, 4096, "context too small")]
    [InlineData(200, "{}", 16_000, "replies are unusable")]
    [InlineData(401, FollowUp, 16_000, "Check Interviewer:Key")]
    public async Task The_app_serves_pages_during_the_load_and_then_shows_the_result(
        int status, string reply, int contextTokens, string expected)
    {
        await using var server = new ChatServer { Status = status, Reply = reply, Load = new TaskCompletionSource() };
        server.CountTokens = prompt => Math.Min(prompt.Length / 4, contextTokens);
        await using var app = CreateApp(server);
        using var browser = await app.OperatorsBrowser();
        Assert.Contains("warming up", await GetStartPage(app), StringComparison.Ordinal);

        server.Load.SetResult();
        await app.Services.GetRequiredService<AiWarmUpService>().ExecuteTask!;

        string[] pages = [await GetStartPage(app), (await browser.Page("/operating")).DocumentElement.OuterHtml];
        Assert.All(pages, html => Assert.Contains(expected, html, StringComparison.Ordinal));
        Assert.All(pages, html => Assert.DoesNotContain(AiApp.Key, html, StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_first_deep_dive_warms_up_the_model_before_the_candidate_speaks()
    {
        await using var server = new ChatServer();
        await using var app = CreateApp(server);
        using var browser = app.CreateClient();
        await app.Services.GetRequiredService<AiWarmUpService>().ExecuteTask!;
        server.Requests.Clear();
        var received = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        server.OnRequest = received.SetResult;

        await browser.SkipTo(await browser.StartSolo(), "dive-1");

        await received.Task.WaitAsync(TimeSpan.FromMinutes(1), Cancel);
        Assert.Single(server.Requests);
    }

    private static OperatedApp CreateApp(ChatServer server) => new()
    {
        Settings =
        {
            ["Interviewer:Endpoint"] = server.Address,
            ["Interviewer:Model"] = "model",
            ["Interviewer:Key"] = AiApp.Key,
        },
    };

    private static async Task<string> GetStartPage(
        App app, string host = "localhost", string clientAddress = "127.0.0.1")
    {
        var result = await app.Server.SendAsync(
            context =>
            {
                context.Request.Host = new HostString(host);
                context.Request.Path = StartPage;
                context.Connection.RemoteIpAddress = IPAddress.Parse(clientAddress);
            },
            Cancel);
        Assert.Equal(StatusCodes.Status200OK, result.Response.StatusCode);
        using var reader = new StreamReader(result.Response.Body);
        return await reader.ReadToEndAsync(Cancel);
    }
}
