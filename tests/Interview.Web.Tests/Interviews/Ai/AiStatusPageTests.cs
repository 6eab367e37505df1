using System.Net;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Solo;
using Interview.Web.Tests.Site.Operating;
using Microsoft.AspNetCore.Http;

namespace Interview.Web.Tests.Interviews.Ai;

[Collection(nameof(SharedApp))]
public sealed class AiStatusPageTests(App plainApp)
{
    private const string StartPage = "/mock/url-shortener";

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
    [InlineData(200, AiApp.Reply, "answered in")]
    [InlineData(200, "{}", "replies are unusable")]
    [InlineData(401, AiApp.Reply, "Check Interviewer:Key")]
    public async Task The_pages_show_how_the_latest_request_went(int status, string reply, string expected)
    {
        await using var server = new ChatServer { Status = status, Reply = reply };
        await using var app = CreateApp(server);
        using var browser = await app.OperatorsBrowser();
        var page = await browser.SkipTo(await browser.StartSolo(), "dive-1");
        Assert.Empty(server.Requests);

        await browser.RequestReply(await browser.Step(page, "answer", ("text", AiApp.Answer)));

        string[] pages = [await GetStartPage(app), (await browser.Page("/operating")).DocumentElement.OuterHtml];
        Assert.All(pages, html => Assert.Contains(expected, html, StringComparison.Ordinal));
        Assert.All(pages, html => Assert.DoesNotContain(AiApp.Key, html, StringComparison.Ordinal));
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
