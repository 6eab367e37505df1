using System.Net;
using Interview.Data;
using Interview.Web.Features.Operating;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Interview.Web.Tests.Operating;

public sealed class OperatingPageTests : IAsyncDisposable
{
    private const string Operator = "operator@example.org";
    private const string Page = "/operating";

    private readonly OperatedApp _app = new();

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    [Fact]
    public async Task An_operator_sees_how_the_app_is_doing()
    {
        await _app.CreateClient().Answer("replication/quorum-overlap", ("answer", "0"));
        await _app.CreateClient().StartQuiz();
        _app.Services.GetRequiredService<RecentErrors>().LogError("Something failed");
        var browser = await SignUp(Operator);
        await Confirm(Operator);

        var page = await browser.Page(Page);

        var figures = page.QuerySelectorAll("main dl > div").ToDictionary(
            figure => figure.QuerySelector("dt")!.TextContent,
            figure => figure.QuerySelector("dd")!.TextContent.Trim());
        Assert.Equal("SQLite", figures["Kind"]);
        Assert.Equal(("1", "2"), (figures["Accounts"], figures["Visitors without an account"]));
        Assert.Equal(("1", "1"), (figures["Answers in the last hour"], figures["Answers in the last 24 hours"]));
        Assert.Equal("1", figures["Quizzes in progress, started in the last 24 hours"]);
        Assert.Equal(("0", "1"), (figures["Live pages"], figures["Errors in the last hour"]));
        Assert.NotEqual("0", figures["Requests a second"]);
        Assert.EndsWith(" ms", figures["p99 latency"], StringComparison.Ordinal);
        Assert.Matches("^[0-9,.]+ [MG]B$", figures["Disk space left"]);
        Assert.Equal("no mail server", figures["Emails waiting"]);
        Assert.Equal("No backup yet", figures["Last backup"]);
    }

    [Fact]
    public async Task An_operator_sees_when_the_last_backup_was_made()
    {
        var browser = await SignUp(Operator);
        await Confirm(Operator);
        var copy = Path.Combine(Path.GetTempPath(), $"{Guid.NewGuid():n}.db");
        await DatabaseBackup.Write(
            new(DatabaseProvider.Sqlite, _app.Connection), copy, TestContext.Current.CancellationToken);
        File.Delete(copy);

        var page = await browser.Page(Page);

        Assert.Contains("a moment ago, verified", page.QuerySelector("main")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Nobody_else_learns_that_there_is_such_a_page()
    {
        var other = _app.CreateClient();
        await other.Register();
        var unconfirmed = await SignUp(Operator);

        foreach (var browser in new[] { _app.CreateClient(), other, unconfirmed })
        {
            var page = await browser.Page(Page, HttpStatusCode.NotFound);
            Assert.Equal("Page not found", page.QuerySelector("h1")!.TextContent);
        }
    }

    private async Task<HttpClient> SignUp(string email)
    {
        var browser = _app.CreateClient();
        using var registered = await browser.Submit(
            "/account/register", "main form", ("email", email), ("password", Owner.Password));
        Assert.Equal(HttpStatusCode.Redirect, registered.StatusCode);
        return browser;
    }

    /// <summary>Does what the link in an email does.</summary>
    private async Task Confirm(string email) =>
        await _app.Query("UPDATE accounts SET email_confirmed = 1 WHERE email = $email", ("$email", email));

    private sealed class OperatedApp : App
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.UseSetting("Site:Operators", $"someone@example.org, {Operator}");
        }
    }
}
