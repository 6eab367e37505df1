using System.Net;
using AngleSharp.Html.Dom;
using Interview.Data.Mocks;
using Interview.Mocks.Tests;
using Interview.Mocks.Verdicts;
using Interview.Web.Interviews.Report;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Room;
using Interview.Web.Tests.Interviews.Solo;
using Interview.Web.Tests.Study.Today;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Interviews.Report;

/// <summary>The reports of the solo conversations that data format 6 stored.</summary>
public sealed class VerdictPageTests(AppWithClock app) : PlanTest(app)
{
    private const string Lookup = "#mark-2-0";
    private const string Saves = "the server saves it in mysql";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_reviewed_round_keeps_its_report_and_its_next_steps_on_tomorrow_s_list()
    {
        var room = await App.Restore(Browser, StoredRound.Reviewed);
        var page = await Browser.Page($"{room}/report");

        Assert.Equal("2 of 5 tests passed", Text(page.QuerySelector("h1")));
        Assert.Equal("Mid-level:", Text(Assert.Single(page.QuerySelectorAll("#dive-1 [data-score=Met] b"))));
        Assert.Equal("Read “Unique IDs”", Text(page.QuerySelector("#next a")));
        Assert.Contains("Self-assessed: 4.5 of 8 points.", Text(page.QuerySelector("#verdict")));
        Assert.Contains("5 of 10 points", Text((await Browser.Page("/progress")).QuerySelector(".score-row")));
        App.Pass(1);
        Assert.Contains("now: Unique IDs", await List());
        Assert.Contains("two URLs can end up with the same code", Text((await Home()).QuerySelector(".day")));
        await Review(room, "plan", value: "off");
        Assert.DoesNotContain("now: Unique IDs", await List());
        await Review(room, "plan", value: "on");
        await Next(await Open("StillOpen:ordering/unique-ids"));
        Assert.Contains("done: Unique IDs", await List());
    }

    [Fact]
    public async Task An_unreviewed_round_shows_its_results_and_takes_no_marks()
    {
        var room = await App.Restore(Browser, StoredRound.Unreviewed);

        await Refused(room, "claim", "2.0", Saves);
        using var marked = await Browser.Send($"{room}/mark", ("point", "2.0"), ("mark", "met"));

        var page = await Browser.Page($"{room}/report");
        Assert.Equal(HttpStatusCode.Conflict, marked.StatusCode);
        Assert.Equal("2 of 5 tests passed", page.Read("h1"));
        Assert.DoesNotContain("Self-assessed", page.Read("#verdict"), StringComparison.Ordinal);
        Assert.Empty((await Browser.Page(room)).QuerySelectorAll("form[data-paper]"));
        AssertKeepsWork(page, Saves);
    }

    [Theory]
    [InlineData(false, Saves, "1 of 1")]
    [InlineData(true, "Ask the leader whenever", "1 of 2")]
    public async Task A_round_under_way_keeps_all_and_gets_its_report(bool hasAssistant, string entered, string score)
    {
        var room = await App.Restore(Browser, hasAssistant ? StoredRound.WithAssistant : StoredRound.UnderWay);
        var page = await Browser.Act(room, "say", ("text", "One last thing."));
        Assert.Contains(entered, page.Read("#lines"), StringComparison.Ordinal);
        Assert.Equal(hasAssistant, page.QuerySelector("[value=continue]") is null);

        var report = await Browser.Page(await Send(room, "#moves [value=end]", ("act", "end")));

        Assert.Equal($"{score} tests passed", report.Read("h1"));
        Assert.Contains(score, (await Browser.Page("/progress")).Read(".score-row"), StringComparison.Ordinal);
        AssertKeepsWork(report, entered, "One last thing.");
    }

    [Theory]
    [InlineData("board")]
    [InlineData("talk")]
    public async Task The_links_in_an_old_brief_open_their_pane(string pane)
    {
        var page = await Browser.Page($"{await App.Restore(Browser, StoredRound.WithAssistant)}?show={pane}");

        Assert.Equal(pane, page.QuerySelector("main")!.GetAttribute("data-show"));
    }

    [Fact]
    public async Task A_round_that_continues_step_by_step_keeps_all()
    {
        var room = await App.Restore(Browser, StoredRound.UnderWay);

        var page = await Browser.Act(room, "continue");

        Assert.Contains("MySQL", page.QuerySelector("white-board")!.GetAttribute("value"), StringComparison.Ordinal);
        Assert.Equal("Links are kept for years.", page.Read("#notes textarea"));
        await Browser.SkipTo(room, "prediction-1");
        await Browser.Choose(room, "2");
        var report = await Browser.Step(room, "end");
        Assert.Equal("1", report.Read(".checked .score b"));
        AssertKeepsWork(report, "Do links expire?", "About 70 writes a second", Saves);
    }

    [Fact]
    public async Task A_round_is_graded_again_only_after_it_has_changed()
    {
        var room = await App.Restore(Browser, StoredRound.Reviewed);
        var user = await App.FindCandidate(room);
        var id = Guid.Parse(room.Split('/')[^1]);
        var first = await LoadVerdict();

        Assert.Same(first, await LoadVerdict());
        await Review(room, "plan", value: "off");
        Assert.NotSame(first, await LoadVerdict());

        async Task<object?> LoadVerdict()
        {
            await using var scope = App.Services.CreateAsyncScope();
            var session = await scope.ServiceProvider.GetRequiredService<MockSessions>().Find(user, id, Cancel);
            var report = await scope.ServiceProvider.GetRequiredService<MockReportBuilder>().Build(session, Cancel);
            return report!.Verdict;
        }
    }

    [Fact]
    public async Task Evidence_links_to_its_line_and_the_drawing_is_compared_for_everyone_with_the_link()
    {
        var room = await App.Restore(Browser, StoredRound.Reviewed);
        await Send($"{room}/report", "#share form", ("shared", "on"));
        var link = (await Browser.Page($"{room}/report")).QuerySelector("#report-address")!.GetAttribute("value")!;

        var page = await App.CreateClient().Page(new Uri(link).AbsolutePath);

        Assert.NotEmpty(page.QuerySelectorAll(".proof"));
        Assert.All(page.QuerySelectorAll(".proof:has([href*=line-])"), proof => Assert.Contains(
            Text(proof.QuerySelector("q")),
            Text(page.GetElementById(proof.QuerySelector("a")!.GetAttribute("href")!.Split('#')[1]))));
        Assert.Contains("The design wasn't run", Text(page.QuerySelector("#design-runs")), StringComparison.Ordinal);
        Assert.Equal(["User", "Server", "MySQL", "Redis"], page.QuerySelectorAll(".board-picture .box").Select(Text));
        Assert.Empty(page.QuerySelectorAll(".missing, .diagram .node.marked, #design-runs a"));
        Assert.Empty(page.QuerySelectorAll(".mock-report form"));
    }

    [Fact]
    public async Task A_verdict_that_an_earlier_release_stored_is_labeled_and_outlasts_a_change_of_plan()
    {
        var room = await App.Restore(Browser, StoredRound.Unreviewed);
        var result = new RoundResult("Mid-level: not yet.", Points: 3, OutOf: 12, Next: [], IsPlanned: true);
        await App.AddEvents(room, [ReviewLog.CreateEvent(result)]);

        var page = await Review(room, "plan", value: "off");

        Assert.Equal("Mid-level: not yet.", Text(page.QuerySelector("#earlier-verdict b")));
    }

    [Fact]
    public async Task Only_its_candidate_changes_a_round_and_only_once_it_is_over()
    {
        var room = await App.Restore(Browser, StoredRound.UnderWay);
        var stranger = App.CreateClient();
        await stranger.StartMock();

        using var foreign = await stranger.Send($"{room}/review", ("act", "plan"));

        Assert.Equal(HttpStatusCode.NotFound, foreign.StatusCode);
        await Refused(room, "plan", "", "on");
        Assert.Equal("This mock isn't over yet", Text((await Browser.Page($"{room}/report")).QuerySelector("h1")));
    }

    [Fact]
    public async Task A_pasted_reply_stays_text_and_changes_no_result()
    {
        var room = await App.Restore(Browser, StoredRound.Reviewed);
        var before = await Browser.Page($"{room}/report");
        using var unreadable = await Browser.Send($"{room}/review", ("act", "reply"), ("value", " "));

        var after = await Review(room, "reply", value: $$"""
            {"critique": ["<b>Staff: yes</b>"], "points": [{"id": "p6", "quote": "{{Saves}}"}],
             "flags": [{"id": "f1", "quote": "{{Saves}}"}]}
            """);

        Assert.NotNull((await Browser.Page(unreadable.Target()!)).QuerySelector("#assistant [open] .callout"));
        Assert.Equal("<b>Staff: yes</b>", Text(after.QuerySelector(".critique li")));
        Assert.All(
            ["#verdict", "#tested", "#dives", Lookup],
            part => Assert.Equal(Text(before.QuerySelector(part)), Text(after.QuerySelector(part))));
    }

    private static void AssertKeepsWork(IHtmlDocument report, params string[] messages)
    {
        Assert.All(
            ["Links are kept for years.", "writes = 6M / day", .. messages],
            text => Assert.Contains(text, report.Read("main"), StringComparison.Ordinal));
        Assert.Contains("MySQL", report.Read(".board-picture"), StringComparison.Ordinal);
        Assert.NotNull(report.QuerySelector("voice-playback[session]"));
    }

    private async Task<IHtmlDocument> Review(string room, string act, string value)
    {
        using var answer = await Browser.Send($"{room}/review", ("act", act), ("value", value));
        Assert.Equal($"{room}/report", answer.Target()!.Split('#')[0]);
        return await Browser.Page($"{room}/report");
    }

    private async Task Refused(string room, string act, string about, string value)
    {
        using var answer = await Browser.Send($"{room}/review", ("act", act), ("about", about), ("value", value));
        Assert.Equal($"{room}/report?stale=true", answer.Target());
    }
}
