using System.Net;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hiring;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.JourneyTests;

public sealed class HiringJourneyTests(App app)
{
    private const string Question = "replication/quorum-overlap";

    [Fact]
    public async Task A_team_invites_a_candidate_and_sees_their_score_which_another_team_cannot()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var invite = await owner.Assesses(team, await owner.Publishes(team, Question));
        using var invited = await owner.Sends(invite, "invite", ("people", "Ann <ann@example.org>"));
        var link = new Uri((await invited.Page()).QuerySelector("main input[readonly]")!.GetAttribute("value")!);

        var candidate = app.CreateClient();
        using var started = await candidate.Submit(link.AbsolutePath, "main form");
        Assert.NotNull((await candidate.Page(started.Target()!)).QuerySelector("form.question"));
        var session = await app.Query("SELECT session_id FROM candidates");
        await using (var screen = await QuizScreen.Open(app, (string)session!))
        {
            await screen.Answer(TestContent.Bank.Find(Question)!, isRight: true);
            await screen.Submit();
        }

        Assert.Matches("^Ann.* 1 of 1 ", (await owner.OpenList(invite)).Read("tbody tr"));
        var stranger = await Member.Register(app);
        await stranger.CreatesTeam();
        await stranger.Browser.Page(Member.GetListUrl(invite), HttpStatusCode.NotFound);
    }
}
