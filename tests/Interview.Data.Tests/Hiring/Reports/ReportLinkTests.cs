using Interview.Data.Crash;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring.Reports;

public abstract class ReportLinkTests(Database database)
{
    private ReportLinks Links => database.Services.GetRequiredService<ReportLinks>();

    [Fact]
    public async Task A_link_shows_the_ranking_until_it_expires()
    {
        var (team, assessment) = await Assessment();
        var key = (await Links.Share(team.Curator, team.Id, assessment, 7, Learner.Cancel)).Succeeded();

        database.Clock.Advance(TimeSpan.FromDays(7) - TimeSpan.FromMilliseconds(1));
        var report = (await Links.Open(key, reader: null, Learner.Cancel))!;
        Assert.Equal([("Some Name", 0.5)], report.Ranking.Select(candidate => (candidate.Name, candidate.Points)));
        database.Clock.Advance(TimeSpan.FromMilliseconds(1));

        Assert.Null(await Links.Open(key, reader: null, Learner.Cancel));
        Assert.Empty((await Links.ListForAssessment(team.Curator, team.Id, assessment, Learner.Cancel))!);
    }

    [Fact]
    public async Task A_withdrawn_link_works_no_more_and_the_other_one_does()
    {
        var (team, assessment) = await Assessment();
        var withdrawn = (await Links.Share(team.Curator, team.Id, assessment, 1, Learner.Cancel)).Succeeded();
        database.Clock.Advance(TimeSpan.FromMilliseconds(1));
        var other = (await Links.Share(team.Curator, team.Id, assessment, 1, Learner.Cancel)).Succeeded();

        var first = (await Links.ListForAssessment(team.Curator, team.Id, assessment, Learner.Cancel))![0];
        (await Links.Withdraw(team.Curator, team.Id, first.Id, Learner.Cancel)).Succeeded();

        Assert.Null(await Links.Open(withdrawn, reader: null, Learner.Cancel));
        Assert.NotNull(await Links.Open(other, reader: null, Learner.Cancel));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(ReportLinks.MaxDays + 1)]
    public async Task A_link_works_for_a_day_at_least_and_not_for_long(int days)
    {
        var (team, assessment) = await Assessment();

        Assert.IsType<TeamRefusal.InvalidLifetime>(
            (await Links.Share(team.Curator, team.Id, assessment, days, Learner.Cancel)).Refusal);
    }

    [Fact]
    public async Task The_database_holds_no_key()
    {
        var (team, assessment) = await Assessment();
        var key = (await Links.Share(team.Curator, team.Id, assessment, 1, Learner.Cancel)).Succeeded();

        await using var db = database.Context();
        var stored = await db.ReportLinks
            .Where(row => row.AssessmentId == assessment).Select(row => row.KeyHash).ToListAsync(Learner.Cancel);
        Assert.NotEqual(key, Assert.Single(stored));
    }

    private async Task<(TestTeam Team, Guid Assessment)> Assessment()
    {
        var team = await TestTeam.Create(database);
        var question = database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a")).Id;
        var assessment = await team.Assesses(await team.Publishes(new FixedPart(question)));
        var attempt = await Attempt.Start(database, (await team.Invites(assessment)).Key);
        await attempt.Answers(0, "0.5");
        await attempt.Submits();
        return (team, assessment);
    }
}

public sealed class ReportLinksOnSqlite(SqliteDatabase database)
    : ReportLinkTests(database), IClassFixture<SqliteDatabase>;

public sealed class ReportLinksOnPostgreSql(PostgreSqlDatabase database)
    : ReportLinkTests(database), IClassFixture<PostgreSqlDatabase>;
