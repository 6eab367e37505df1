using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring.PassingScores;
using Interview.Data.Tests.Shortcuts;

namespace Interview.Data.Tests.Hiring.Reports;

public sealed class BlindReportLinkTests(SqliteWithoutBank fixture) : IClassFixture<SqliteWithoutBank>
{
    [Fact]
    public async Task A_link_hides_a_name_and_the_first_grade_while_a_grader_has_yet_to_grade()
    {
        var team = await TestTeam.Create(fixture.Database);
        var round = await ScriptedRound.Create(team, (new FixedPart((await ScriptedRound.Written(team, 2)).Id), 2));
        var attempt = await round.AddAttempt(["By votes."]);
        await round.Marks(team.Curator, attempt, 0, 0, 1);
        var links = round.Service<ReportLinks>();
        var key = (await links.Share(team.Curator, team.Id, round.Id, 1, round.Later)).Succeeded();

        var waiting = Assert.Single((await links.Open(key, reader: null, round.Later))!.Ranking);
        await round.Marks(team.Reviewer, attempt, 0, 0, 1);
        var graded = Assert.Single((await links.Open(key, reader: null, round.Later))!.Ranking);

        Assert.Equal((null, 0), (waiting.Name, waiting.Points));
        Assert.Equal(("Some Name", 2), (graded.Name, graded.Points));
    }
}
