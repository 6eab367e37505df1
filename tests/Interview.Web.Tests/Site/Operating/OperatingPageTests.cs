using System.Globalization;
using System.Net;
using AngleSharp.Dom;
using Interview.Data;
using Interview.Data.Operating;
using Interview.Web.Site.Operating.Monitoring;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Site.Operating;

public sealed class OperatingPageTests : IAsyncDisposable
{
    private const string Page = "/operating";
    private const string Form = ".announcing form";

    private readonly OperatedApp _app = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static string Tomorrow =>
        TestClock.Start.AddDays(1).ToString("yyyy-MM-dd'T'HH:mm", CultureInfo.InvariantCulture);

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    [Fact]
    public async Task An_operator_sees_how_the_app_is_doing()
    {
        // The backup command records the real time.
        _app.Clock.Offset = DateTimeOffset.UtcNow - TestClock.Start;
        await _app.CreateClient().Answer("replication/quorum-overlap", ("answer", "0"));
        await _app.CreateClient().StartQuiz();
        var browser = await _app.OperatorsBrowser();
        var copy = Path.Combine(Path.GetTempPath(), $"{Guid.NewGuid():n}.db");
        await DatabaseBackup.Write(new(DatabaseProvider.Sqlite, _app.Connection), copy, Cancel);
        File.Delete(copy);

        var page = await browser.Page(Page);

        var figures = page.QuerySelectorAll("main dl > div").ToDictionary(
            figure => figure.QuerySelector("dt")!.TextContent, figure => figure.QuerySelector("dd")!.TextContent);
        Assert.Equal("SQLite", figures["Kind"]);
        Assert.Equal(("1", "2"), (figures["Accounts"], figures["Visitors without an account"]));
        Assert.Equal(("1", "1"), (figures["Answers in the last hour"], figures["Answers in the last 24 hours"]));
        Assert.Equal("1", figures["Open quizzes, last 24 hours"]);
        Assert.Matches("^[0-9,.]+ [MG]B$", figures["Disk space left"]);
        Assert.Equal("no mail server", figures["Emails waiting"]);
        Assert.Equal("a moment ago, verified", figures["Last backup"]);
        Assert.Equal(["All is well"], Texts(page, "h1"));
        var node = Texts(page, ".nodes td");
        Assert.Equal((LocalNode.Version, "0"), (node[1], node[2]));
        Assert.EndsWith(" ms", node[4], StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_page_begins_with_what_is_wrong_on_any_node()
    {
        var browser = await _app.OperatorsBrowser();
        var other = new NodeMetrics { Version = "0.9.0", ClockAhead = TimeSpan.FromHours(2) };
        await _app.Services.GetRequiredService<SiteStates>().Report(Guid.NewGuid(), "other", other.ToJson(), Cancel);
        await _app.Query("ALTER TABLE sessions RENAME TO gone");
        await browser.Page($"/quiz/any/{Guid.NewGuid()}", HttpStatusCode.InternalServerError);
        await _app.Query("ALTER TABLE gone RENAME TO sessions");

        var page = await browser.Page(Page);

        var troubles = Texts(page, ".troubles strong");
        Assert.Equal($"{troubles.Length} things need attention", page.QuerySelector("h1")!.TextContent);
        Assert.Equal("The clock on other is 2 h 0 min ahead", troubles[0]);
        Assert.Contains(
            troubles, value => value.EndsWith(" in /quiz/{Slug}/{SessionId:guid}", StringComparison.Ordinal));
        Assert.Contains("0.9.0", Texts(page, ".nodes td"));
    }

    [Fact]
    public async Task A_database_that_is_newer_than_its_backups_is_announced_until_they_are_moved()
    {
        var folder = Directory.CreateTempSubdirectory("interview-backups-");
        var backup = Path.Combine(folder.FullName, "daily-2020-03-01.db");
        await File.WriteAllTextAsync(backup, "", Cancel);
        _app.Settings["Backups:Folder"] = folder.FullName;
        var browser = await _app.OperatorsBrowser();

        var before = await browser.Page(Page);
        File.Delete(backup);
        var after = await browser.Page(Page);
        folder.Delete(recursive: true);

        const string Warning = "The database is newer than its backups";
        Assert.Equal(Warning, Texts(before, ".troubles strong")[0]);
        Assert.Contains("daily-2020-03-01.db", Texts(before, ".troubles span")[0], StringComparison.Ordinal);
        Assert.DoesNotContain(Warning, Texts(after, ".troubles strong"));
    }

    [Fact]
    public async Task Without_the_database_only_an_operator_gets_the_page()
    {
        var (browser, other) = (await _app.OperatorsBrowser(), _app.CreateClient());
        await other.Register();
        await _app.RefreshMonitor();
        await _app.Query("ALTER TABLE accounts RENAME TO gone");

        // The first request hits the failure, and the second finds the outage already recorded.
        foreach (var page in new[] { await browser.Page(Page), await browser.Page(Page) })
        {
            Assert.Equal("The database is down", Texts(page, ".troubles strong")[0]);
            Assert.Single(page.QuerySelectorAll(".nodes tbody tr"));
        }

        await other.Page("/shared/app.css");
        Assert.Equal(["Something went wrong"], Texts(await other.Page(Page, HttpStatusCode.InternalServerError), "h1"));
        await _app.CreateClient().Page(Page, HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task Without_the_database_a_sign_in_that_had_ended_opens_nothing()
    {
        var browser = await _app.OperatorsBrowser();
        await _app.RefreshMonitor();
        await _app.Query("DELETE FROM sign_ins");
        await _app.RefreshMonitor();
        await _app.Query("ALTER TABLE accounts RENAME TO gone");
        await _app.RefreshMonitor();

        var page = await browser.Page(Page, HttpStatusCode.InternalServerError);

        Assert.Equal(["Something went wrong"], Texts(page, "h1"));
    }

    [Fact]
    public async Task An_announcement_is_on_every_page_until_it_ends_or_is_removed()
    {
        const string Text = "<b>Down</b> at 6 p.m.";
        var (browser, reader) = (await _app.OperatorsBrowser(), _app.CreateClient());
        Assert.Empty(Texts(await reader.Page("/guides"), ".announcement"));

        using var unreadable = await browser.Submit(Page, Form, ("message", Text), ("end", "soon"));
        using var set = await browser.Submit(Page, Form, ("message", Text), ("end", Tomorrow));

        Assert.Contains("Enter the date and time", await unreadable.Text(), StringComparison.Ordinal);
        Assert.Equal([Text], Texts(await reader.Page("/guides"), ".announcement"));
        Assert.Equal([Text], Texts(await reader.Page("/assess/none", HttpStatusCode.NotFound), ".announcement"));
        using var removed = await browser.Submit(Page, Form, ("act", "remove"));
        Assert.Empty(Texts(await reader.Page("/"), ".announcement"));

        using var again = await browser.Submit(Page, Form, ("message", Text), ("end", Tomorrow));
        Assert.Equal(1L, await _app.Query("UPDATE announcements SET ends_at = 0 RETURNING 1"));
        await _app.RefreshMonitor();
        Assert.Empty(Texts(await reader.Page("/guides"), ".announcement"));
    }

    [Fact]
    public async Task Changing_an_announcements_end_keeps_the_message_from_another_tab()
    {
        var browser = await _app.OperatorsBrowser();
        using var first = await browser.Submit(Page, Form, ("message", "First"), ("end", Tomorrow));
        var shown = (await browser.Page(Page)).QuerySelector("[name=_shown]")!.GetAttribute("value")!;
        using var second = await browser.Submit(Page, Form, ("message", "Second"), ("end", Tomorrow));
        var later = TestClock.Start.AddDays(2).ToString("yyyy-MM-dd'T'HH:mm", CultureInfo.InvariantCulture);

        using var saved = await browser.Submit(Page, Form, ("_shown", shown), ("message", "First"), ("end", later));

        var page = await browser.Page(saved.Target()!);
        Assert.Equal(["Second"], Texts(page, ".announcement"));
        Assert.Equal(later, page.QuerySelector("[name=end]")!.GetAttribute("value"));
    }

    [Fact]
    public async Task Nobody_else_learns_that_there_is_such_a_page_or_announces()
    {
        var other = _app.CreateClient();
        await other.Register();
        var unconfirmed = await _app.SignUp();

        foreach (var browser in new[] { _app.CreateClient(), other, unconfirmed })
        {
            var page = await browser.Page(Page, HttpStatusCode.NotFound);
            Assert.Equal("Page not found", page.QuerySelector("h1")!.TextContent);
        }

        using var refused = await other.Post(
            Page,
            [("_handler", "announcement"), ("message", "A"), ("end", Tomorrow)]);
        Assert.Equal((false, 0), (refused.IsSuccessStatusCode, await _app.Count("announcements")));
    }

    private static string[] Texts(IDocument page, string selector) =>
        [.. page.QuerySelectorAll(selector).Select(element => element.TextContent.Trim())];
}
