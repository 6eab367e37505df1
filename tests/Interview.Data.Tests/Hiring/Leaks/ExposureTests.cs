using Interview.Data.Hiring;
using Interview.Data.Hiring.Leaks;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring.PassingScores;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Hiring.Leaks;

public abstract class ExposureTests(Database database)
{
    [Fact]
    public async Task Written_answers_are_not_scored_even_if_their_set_was_stored_without_kinds()
    {
        var team = await TestTeam.Create(database);
        var written = await ScriptedRound.Written(team, points: 2);
        var round = await ScriptedRound.Create(team, (new FixedPart(written.Id), 1));
        await round.AddAttempt(["An answer"]);

        await database.Transactions.Run(
            async db =>
            {
                var assessment = await db.Assessments.SingleAsync(row => row.Id == round.Id);
                var set = await TeamQueries.LoadSet(db, assessment, Learner.Cancel);
                var stored = (set with { Items = [set.Items[0] with { Kind = null }] }).Serialize();
                return await db.SetVersions.Where(row => row.SetId == assessment.SetId)
                    .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Frozen, stored));
            },
            Learner.Cancel);

        var seen = await round.Service<Exposures>().GetForAssessment(team.Viewer, team.Id, round.Id, Learner.Cancel);
        Assert.Empty(seen![written.Id].Answers);
    }

    [Fact]
    public async Task A_question_that_gets_easy_and_quick_in_the_next_assessment_may_have_leaked()
    {
        var team = await TestTeam.Create(database);
        var (leaked, kept) = (await ScriptedRound.Choice(team), await ScriptedRound.Choice(team));
        (SetPart, double)[] parts = [(new FixedPart(leaked.Id), 1), (new FixedPart(kept.Id), 1)];
        var (spring, summer) = (await ScriptedRound.Create(team, parts), await ScriptedRound.Create(team, parts));
        await spring.AddAttempt(["0", "0"], isColleague: true);
        foreach (var person in Enumerable.Range(0, 20))
        {
            await spring.AddAttempt([person < 11 ? "0" : "1", $"{person % 2}"], secondsEach: 75);
        }

        var since = database.Clock.Now;
        foreach (var person in Enumerable.Range(0, 20))
        {
            await summer.AddAttempt([person < 18 ? "0" : "1", $"{person % 2}"], secondsEach: 25);
        }

        var seen =
            (await summer.Service<Exposures>().GetForAssessment(team.Viewer, team.Id, summer.Id, Learner.Cancel))!;

        var leak = seen[leaked.Id].Leak!;
        Assert.Equal(new LeakPeriod(20, 11, TimeSpan.FromSeconds(75)), leak.Earlier);
        Assert.Equal(new LeakPeriod(20, 18, TimeSpan.FromSeconds(25)), leak.Later);
        Assert.InRange(leak.Since, since, since.AddSeconds(1));
        Assert.True(seen[kept.Id] is { Seen: 40, Leak: null, NeedsSuccessor: false });
        Assert.True((seen[kept.Id] with { Seen = 100 }).NeedsSuccessor);
    }
}

public sealed class ExposuresOnSqlite(SqliteWithoutBank fixture)
    : ExposureTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class ExposuresOnPostgreSql(PostgreSqlWithoutBank fixture)
    : ExposureTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
