using Interview.Data.Teams;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Teams.Updates;

namespace Interview.Data.Tests.Teams.Sets;

public abstract class CuratingTests(Database database)
{
    private static CancellationToken Cancel => Learner.Cancel;

    [Fact]
    public async Task A_duplicate_has_the_questions_but_no_test_so_it_can_be_deleted()
    {
        var test = await OpenTest.Create(database);
        var (user, team, lifecycle) = (test.Team.Curator, test.Team.Id, test.Get<SetLifecycle>());

        var copy = (await lifecycle.Duplicate(user, team, test.Set, Cancel)).Value;

        Assert.Equal([test.First.Question, test.Second.Question], await Draw(test with { Set = copy }));
        Assert.Equal(TeamOutcome.SetInUse, await lifecycle.Delete(user, team, test.Set, Cancel));
        Assert.Equal(TeamOutcome.Succeeded, await lifecycle.Delete(user, team, copy, Cancel));
        Assert.Equal([test.First.Question, test.Second.Question], await Draw(test));
    }

    [Fact]
    public async Task Only_one_of_two_simultaneous_edits_is_saved()
    {
        var test = await OpenTest.Create(database);
        var question = await test.Edit(OpenTest.Fixed);

        var outcomes = await Task.WhenAll(Save("Paxos"), Save("Zab"));

        Assert.Equivalent(new[] { TeamOutcome.Succeeded, TeamOutcome.EditConflict }, outcomes);

        Task<TeamOutcome> Save(string option)
        {
            var text = question.Source.Replace("Raft", option, StringComparison.Ordinal);
            var edited = database.Own.Parse(question.Id, text).Question!;
            return test.Get<ItemAutosave>().Save(test.Team.Curator, test.Team.Id, question.Source, edited, [], Cancel);
        }
    }

    [Fact]
    public async Task A_draw_takes_the_teams_own_topic()
    {
        var test = await OpenTest.Create(database);
        var refunds = await test.Team.Writes($"{OpenTest.Choice}\nteam-topic: Refunds", OpenTest.Fixed);

        await test.SetRows(new DrawnPart(1, "refunds", From: 1, To: 5) { UsesTeamPool = true });

        Assert.Equal([refunds.Id], await Draw(test));
    }

    private async Task<IEnumerable<string>> Draw(OpenTest test) =>
        (await database.Sets.Draw(test.Team.Curator, test.Team.Id, test.Set, Cancel))![0].Questions
        .Select(question => question.Id);
}

public sealed class CuratingOnSqlite(SqliteWithoutBank fixture)
    : CuratingTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class CuratingOnPostgreSql(PostgreSqlWithoutBank fixture)
    : CuratingTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
