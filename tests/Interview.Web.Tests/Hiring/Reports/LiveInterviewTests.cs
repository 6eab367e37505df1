using System.Globalization;
using System.Net;
using Interview.Questions;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Room;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring.Reports;

/// <summary>What a hiring team's candidate sees of a live interview.</summary>
[Collection(nameof(SharedSmallApps))]
public sealed class LiveInterviewTests(TeamApp app)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_link_is_a_page_of_the_team_that_says_what_is_kept()
    {
        var when = TestClock.Start.AddDays(2).ToString("yyyy-MM-dd'T'HH:mm", CultureInfo.InvariantCulture);
        var (_, interview) = await Open(("when", when));

        var page = await interview.Candidate.Page(interview.Link);

        Assert.Equal("Interview with Payments", page.Title);
        Assert.Null(page.QuerySelector("header.site"));
        var text = page.Body!.TextContent;
        Assert.Contains("Payments invites you: Senior engineer", text, StringComparison.Ordinal);
        Assert.Contains("The interview is deleted on", text, StringComparison.Ordinal);
        Assert.DoesNotContain("mock", text, StringComparison.OrdinalIgnoreCase);
        Assert.Contains(
            "SUMMARY:Interview with Payments",
            await interview.Candidate.GetStringAsync(new Uri($"{interview.Link}.ics", UriKind.Relative), Cancel),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_candidate_gets_no_report_and_no_link_to_share()
    {
        var (interviewer, interview) = await Open();
        var (room, candidate) = (interview.Room, interview.Candidate);
        await interview.Start(interviewer);
        using var early = await candidate.GetAsync(new Uri($"{room}/report", UriKind.Relative), Cancel);
        var token = (await candidate.Page(room)).QuerySelector("[name=__RequestVerificationToken]")!;

        await interview.Act(interviewer, "end");

        using var late = await candidate.GetAsync(new Uri($"{room}/report", UriKind.Relative), Cancel);
        Assert.Equal((room, room), (early.Target(), late.Target()));
        var page = await candidate.Page(room);
        Assert.Null(page.QuerySelector("a[href$='/report']"));
        Assert.Contains("Payments will tell you the result.", page.Body!.TextContent, StringComparison.Ordinal);
        using var share = await candidate.Post(
            $"{room}/share", (token.GetAttribute("name")!, token.GetAttribute("value")!), ("shared", "on"));
        Assert.Equal(HttpStatusCode.NotFound, share.StatusCode);
        Assert.NotNull((await interviewer.Page($"{room}/report")).QuerySelector(".mock-report"));
    }

    [Fact]
    public async Task The_candidate_sees_the_run_of_a_drill_without_its_model_answer()
    {
        var (interviewer, interview) = await Open();
        await interview.Start(interviewer);
        var (place, answer) = (
            from stage in app.Services.GetRequiredService<QuestionBank>().Mocks.Single().Stages.Index()
            from prompt in stage.Item.Prompts.Index()
            where prompt.Item.Run is not null
            select ($"{stage.Index}.{prompt.Index}", prompt.Item.Answer!.Plain)).First();

        await interview.Act(interviewer, "answer", ("place", place));

        var page = await interview.Candidate.Page(interview.Room);
        Assert.NotNull(page.QuerySelector("#lines scenario-widget"));
        Assert.DoesNotContain(answer, page.Body!.TextContent, StringComparison.Ordinal);
        Assert.Contains(answer, (await interviewer.Page(interview.Room)).LastLine(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_interviewers_open_room_is_told_when_the_candidate_deletes_their_data()
    {
        var (interviewer, interview) = await Open();
        await interview.Start(interviewer);
        using var open = await OpenRoom.Follow(interviewer, interview.Room);

        using var deleted = await interview.Candidate.Submit("/account/data", "main form", ("sure", "on"));

        Assert.True(await open.WaitForChange());
        var moves = (await interviewer.Page(interview.Room)).QuerySelector("#moves")!.TextContent;
        Assert.Contains("The candidate has left this interview.", moves, StringComparison.Ordinal);
    }

    private async Task<(HttpClient Interviewer, LiveInterview Interview)> Open(
        params (string Name, string Value)[] fields)
    {
        var team = await HiringTeam.Create(app);
        var report = await team.AddAttempt(await team.Assesses("replication/overlap"), "Some Name", "0");
        return (team.Browser, await LiveInterview.Open(app, team.Browser, report, fields));
    }
}
