using Interview.Mocks.Sessions;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Interviews.Room;

/// <summary>Starting a session, and following its room.</summary>
[Collection(nameof(SharedApp))]
public sealed class RoomTests(App app)
{
    private readonly HttpClient _browser = app.CreateClient();
    private readonly HttpClient _partner = app.CreateClient();

    [Fact]
    public async Task The_clock_runs_and_the_first_stage_says_what_to_do()
    {
        var page = await _browser.Page(await _browser.StartWith(_partner));

        Assert.Contains("rate limiter", page.QuerySelector("h1")!.TextContent, StringComparison.Ordinal);
        Assert.Equal("Clarify", page.QuerySelector("[aria-current=step] span")!.TextContent);
        Assert.NotNull(page.QuerySelector("live-clock[running]"));
        Assert.Contains("Go ahead and ask me anything.", page.LastLine(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("60", "Staff", 60, InterviewLevel.Staff)]
    [InlineData("7", "9", 45, InterviewLevel.Senior)]
    [InlineData("soon", "", 45, InterviewLevel.Senior)]
    public async Task Time_and_level_are_those_that_one_can_choose(
        string minutes, string level, int length, InterviewLevel rehearsed)
    {
        var room = await _browser.StartMock(("minutes", minutes), ("level", level));

        var session = (await app.LoadSolo(room)).MockState.Session;

        Assert.Equal((length, rehearsed), (session.Minutes, session.Level));
    }

    [Fact]
    public async Task An_interview_that_the_bank_does_not_have_is_not_started()
    {
        using var answer = await _browser.Submit("/mock", "form.mock-setup", ("mock", "none"));

        Assert.NotNull((await answer.Page()).QuerySelector(".mock-setup [role=alert]"));
        Assert.Null((await _browser.Page("/mock")).QuerySelector(".open"));
    }

    [Fact]
    public async Task A_page_that_has_the_earlier_lines_gets_the_later_ones()
    {
        var room = await _browser.StartWith(_partner);
        var last = (await _browser.Page(room)).QuerySelector("#lines > li:last-child")!.Id!.Split('-')[1];
        await _browser.Act(room, "say", ("text", "How many keys?"));
        await _partner.Act(room, "say", ("text", "A million."));

        var lines = (await _browser.Page($"{room}?after={last}")).QuerySelectorAll("#lines > li");

        Assert.Equal(["How many keys?", "A million."], lines.Select(line => line.TextContent.Trim()));
    }
}
