using AngleSharp.Html.Dom;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Interviews.Room;

/// <summary>Choosing a fix for a drill: two nodes read a counter, and one increment is lost.</summary>
[Collection(nameof(SharedApp))]
public sealed class FixChoiceTests(App app)
{
    private const string LostUpdate = "4.1";
    private const string Right = "Write with compare-and-set, and start over on a conflict";
    private const string Wrong = "Guard the read and the write with a mutex in each gateway";

    private readonly HttpClient _browser = app.CreateClient();
    private readonly HttpClient _partner = app.CreateClient();

    [Fact]
    public async Task No_fix_is_shown_or_accepted_before_the_run()
    {
        var room = await _browser.StartWith(_partner);
        await _partner.Act(room, "ask", ("place", LostUpdate));

        var page = await Choose(room, Right);

        Assert.Null(page.QuerySelector("#options, .exchange"));
        Assert.DoesNotMatch("(?i)INCR\\b|compare-and-set", page.QuerySelector("#lines")!.TextContent);
    }

    [Fact]
    public async Task A_wrong_fix_fails_and_stays_in_the_report_after_a_right_one()
    {
        var room = await ShowRun();
        await _browser.Act(room, "say", ("text", "I'd put a lock around it."));

        await Choose(room, Wrong);
        var page = await Choose(room, Right);

        Assert.Equal(
            ["That doesn't fix it. I haven't run it.", "I ran it, and it holds."],
            page.QuerySelectorAll(".exchange .bubble > p > strong").Select(outcome => outcome.TextContent));
        Assert.Single(page.QuerySelectorAll(".exchange .chat-run"));
        Assert.StartsWith(Wrong, await ReadReportedFix(room), StringComparison.Ordinal);
    }

    [Fact]
    public async Task With_a_partner_the_options_come_with_the_run()
    {
        var room = await ShowRun();
        Assert.NotNull((await _browser.Page(room)).QuerySelector("#fixes #options"));

        await Choose(room, Wrong);

        Assert.Contains("doesn't fix it", (await _partner.Page(room)).LastLine(), StringComparison.Ordinal);
    }

    private async Task<string> ShowRun()
    {
        var room = await _browser.StartWith(_partner);
        await _partner.Act(room, "answer", ("place", LostUpdate));
        return room;
    }

    private Task<IHtmlDocument> Choose(string room, string option) =>
        _browser.Act(room, "option", ("place", LostUpdate), ("option", option));

    private async Task<string?> ReadReportedFix(string room) =>
        (await _partner.Page($"{room}/report")).QuerySelector("#what-if .fix")?.TextContent;
}
