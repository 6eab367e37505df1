using Interview.Data.Sessions;
using Interview.Questions;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Room;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Interviews.Report;

/// <summary>The report of a session with a friend. The rate limiter's rubric has 15 points.</summary>
[Collection(nameof(SharedApp))]
public sealed class FriendReportTests(App app)
{
    private readonly HttpClient _candidate = app.CreateClient();
    private readonly HttpClient _friend = app.CreateClient();

    [Fact]
    public async Task Unchecked_points_count_as_missed_in_every_report_and_in_Progress()
    {
        var room = await _candidate.StartWith(_friend);
        await _friend.Act(room, "mark", ("place", "0.0"), ("mark", "met"));

        using var ended = await _candidate.Post($"{room}/act", ("act", "end"));

        var report = await _candidate.Page($"{room}/report");
        Assert.Equal("1 of 15 points", report.Read("h1"));
        Assert.EndsWith("14 unchecked points count as missed.", report.Read(".lead"), StringComparison.Ordinal);
        Assert.Equal("1 of 15 points", (await _friend.Page($"{room}/report")).Read("h1"));
        Assert.Equal("1 of 15 points", (await app.CreateClient().Page(await Share(room))).Read("h1"));
        Assert.Contains("1 of 15 points", await ReadProgress(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_candidates_own_grades_leave_the_interviewers_score_as_it_is()
    {
        var room = await FinishWithOnePoint();

        using var graded = await _candidate.SubmitEarlierForm($"{room}/report", "mark-0.1", ("mark", "met"));

        var shared = await app.CreateClient().Page(await Share(room));
        Assert.Equal("1 of 15 points", (await _candidate.Page($"{room}/report")).Read("h1"));
        Assert.Equal("1 of 15 points", shared.Read("h1"));
        Assert.Equal("1 of 3", shared.Read(".scores span"));
        Assert.Equal(
            ["Candidate: met", "Interviewer: not checked"],
            shared.QuerySelectorAll("#clarify li:nth-child(2) .mark").Select(mark => mark.TextContent));
        Assert.Contains("1 of 15 points", await ReadProgress(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_score_that_only_the_candidate_gave_says_so_everywhere()
    {
        const string Score = "1 of 15 points, self-assessed";
        var room = await _candidate.StartWith(_friend);
        using var ended = await _friend.Post($"{room}/act", ("act", "end"));

        using var graded = await _candidate.SubmitEarlierForm($"{room}/report", "mark-0.1", ("mark", "met"));

        Assert.Equal(Score, (await _candidate.Page($"{room}/report")).Read("h1"));
        Assert.Equal(Score, (await app.CreateClient().Page(await Share(room))).Read("h1"));
        Assert.DoesNotContain(
            (await _candidate.Page($"{room}/report")).QuerySelectorAll(".mark"),
            mark => mark.TextContent.StartsWith("Interviewer", StringComparison.Ordinal));
        Assert.Contains(Score, await ReadProgress(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Practice_these_topics_asks_about_each_of_the_mocks_topics_and_no_others()
    {
        var room = await FinishWithOnePoint();

        using var started = await _candidate.Submit($"{room}/report", ".next form");

        var url = started.Target()!;
        var bank = app.Services.GetRequiredService<QuestionBank>();
        var session = await app.Services.GetRequiredService<QuizSessions>()
            .Find(await app.FindOwner(url), Guid.Parse(url.Split('/')[^1]), TestContext.Current.CancellationToken);
        Assert.Equal(
            bank.Mocks.Single(mock => mock.Slug == Rehearsal.Slug).Topics.ToHashSet(StringComparer.Ordinal),
            session!.Wishes!.Questions.Select(id => bank.Find(id)!.Topic).ToHashSet(StringComparer.Ordinal));
    }

    [Theory, InlineData(Rehearsal.Slug), InlineData("network-partition")]
    public async Task The_weakest_steps_are_on_Today_at_once(string mock)
    {
        await FinishWithOnePoint(mock);

        using var opened = await _candidate.Submit("/", $".day form:has([value^='open-StillOpen:'][value*='{mock}'])");

        Assert.NotNull((await _candidate.Page(opened.Target()!)).QuerySelector(".question-page"));
    }

    [Fact]
    public async Task A_mock_whose_only_check_was_taken_back_has_no_score()
    {
        var room = await _candidate.StartWith(_friend);
        await _friend.Act(room, "mark", ("place", "0.0"), ("mark", "met"));
        await _friend.Act(room, "mark", ("place", "0.0"), ("mark", "open"));

        using var ended = await _friend.Post($"{room}/act", ("act", "end"));

        Assert.Equal("Not graded yet", (await _candidate.Page($"{room}/report")).Read("h1"));
        Assert.Contains("Not scored", await ReadProgress(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_shared_report_does_not_call_its_reader_you()
    {
        const string Quotations = ".conversation .typed, .points, .more, .run > dd:not(.fix)";
        const string WideDrawing = """{"boxes":[{"id":"b1","x":0,"y":0,"w":900,"h":66,"text":"API"}]}""";
        var room = await _candidate.StartWith(_friend);
        using var drawn = await _candidate.Post($"{room}/papers/Board", ("text", WideDrawing));
        await _candidate.Act(room, "say", ("text", "How many keys?"));
        await _friend.Act(room, "answer", ("place", "4.1"));
        await _candidate.Act(room, "option", ("place", "4.1"), ("option", "None of these"));
        await _friend.Act(room, "mark", ("place", "0.0"), ("mark", "met"));
        using var ended = await _friend.Post($"{room}/act", ("act", "end"));

        var page = await app.CreateClient().Page(await Share(room));

        Assert.NotNull(page.QuerySelector(".fix"));
        page.QuerySelectorAll(Quotations).ToList().ForEach(quotation => quotation.Remove());
        Assert.DoesNotMatch(@"\b[Yy]our?\b", page.Read("main"));
    }

    private async Task<string> FinishWithOnePoint(string mock = Rehearsal.Slug)
    {
        using var created = await _candidate.Submit(
            $"/mock/{mock}", "main form.mock-setup", ("partner", "candidate"));
        var room = created.Target()!;
        using var joined = await _friend.Submit(await _candidate.Invitation(room), "main form");
        await _friend.Act(room, "start");
        await _friend.Act(room, "mark", ("place", "0.0"), ("mark", "met"));
        using var ended = await _friend.Post($"{room}/act", ("act", "end"));
        return room;
    }

    private async Task<string> Share(string room)
    {
        using var shared = await _candidate.Submit($"{room}/report", "#share form", ("shared", "on"));
        var field = (await _candidate.Page($"{room}/report")).QuerySelector("#report-address")!;
        return new Uri(field.GetAttribute("value")!).AbsolutePath;
    }

    private async Task<string> ReadProgress() =>
        (await _candidate.Page("/progress")).QuerySelector(".score-row")!.TextContent;
}
