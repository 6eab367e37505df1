using Interview.Data.Crash;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Formats;
using Interview.Data.Tests.Shortcuts;

namespace Interview.Data.Tests.Hiring.Api;

public abstract class ApiKeyTests(Database database)
{
    private static readonly NewCandidate[] People = [new("Some Name", "name@example.org")];

    [Fact]
    public async Task A_key_works_until_it_is_withdrawn_and_the_database_does_not_hold_it()
    {
        var team = await TestTeam.Create(database);
        var key = (await database.Keys.Create(
            team.Owner, team.Id, " Careers page ", ApiScopes.ReadSets, Learner.Cancel)).Succeeded();
        var caller = (await database.Keys.Find(key, Learner.Cancel))!;

        Assert.Equal((team.Id, ApiScopes.ReadSets), (caller.TeamId, caller.Scopes));
        var shown = Assert.Single((await database.Keys.ListForTeam(team.Owner, team.Id, Learner.Cancel))!);
        Assert.Equal("Careers page", shown.Name);
        await using var db = database.Context();
        Assert.All(
            await StoredRows.Read(db, Learner.Cancel),
            row => Assert.DoesNotContain(key, row, StringComparison.Ordinal));

        (await database.Keys.Withdraw(team.Owner, team.Id, caller.Key, Learner.Cancel)).Succeeded();
        Assert.Null(await database.Keys.Find(key, Learner.Cancel));
        Assert.Null(await database.Assessments.ListForTeam(caller.Key, team.Id, Learner.Cancel));
    }

    [Theory]
    [InlineData(ApiScopes.ReadSets, false)]
    [InlineData(ApiScopes.ReadResults, false)]
    [InlineData(ApiScopes.ManageCandidates, true)]
    public async Task A_key_reads_and_only_with_the_scope_for_it_invites(ApiScopes scopes, bool invites)
    {
        var (team, other) = (await TestTeam.Create(database), await TestTeam.Create(database));
        var assessment = await Assessment(team);
        var key = await Key(team, scopes);

        Assert.NotNull(await database.Assessments.ListForTeam(key, team.Id, Learner.Cancel));
        Assert.Null(await database.Assessments.ListForTeam(key, other.Id, Learner.Cancel));
        Assert.Equal(
            invites, (await database.Repeatable.InviteAll(
                key, team.Id, assessment, People, Learner.Cancel)) is IReadOnlyList<CandidateLink>);
        Assert.Null(await database.Audit.ListPage(key, team.Id, 1, 1, Learner.Cancel));
    }

    [Fact]
    public async Task The_log_names_the_key_also_after_it_is_withdrawn()
    {
        var team = await TestTeam.Create(database);
        var assessment = await Assessment(team);
        var key = await Key(team, ApiScopes.ManageCandidates);
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        await database.Repeatable.InviteAll(key, team.Id, assessment, People, Learner.Cancel);
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        await database.Keys.Withdraw(team.Owner, team.Id, key, Learner.Cancel);

        var invited = (await database.Audit.ListPage(team.Owner, team.Id, 2, 1, Learner.Cancel))!.Single();

        Assert.Equal((TeamAction.InvitedCandidates, "API key Some name"), (invited.Action, invited.By));
    }

    [Fact]
    public async Task A_request_that_comes_twice_invites_once_and_has_the_same_answer_for_a_day()
    {
        var team = await TestTeam.Create(database);
        var assessment = await Assessment(team);

        var answers = await Task.WhenAll(Enumerable.Range(0, 10).Select(_ => Invite("secret 1", People)));
        var links = answers.Select(answer => answer!.Links!.Single()).Distinct();
        var link = Assert.Single(links);
        Assert.Single(answers, answer => !answer!.IsRepeated);

        Assert.Null((await Invite("secret 1", [new NewCandidate("Another", "name@example.org")]))!.Links);
        Assert.NotEqual(link, (await Invite("secret 2", People))!.Links!.Single());
        database.Clock.Advance(TimeSpan.FromHours(24));
        Assert.NotEqual(link, (await Invite("secret 1", People))!.Links!.Single());
        Assert.Equal(
            3, (await database.Candidates.ListForAssessment(team.Owner, team.Id, assessment, Learner.Cancel))!.Count);

        async Task<InvitationAnswer?> Invite(string name, NewCandidate[] people)
        {
            var request = new InvitationRequest(people) { Name = name, InvitesAgain = true };
            return (await database.Repeatable.Invite(
                team.Curator, team.Id, assessment, request, Learner.Cancel)).Succeeded();
        }
    }

    private async Task<Guid> Assessment(TestTeam team)
    {
        var question = database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a")).Id;
        return await team.Assesses(await team.Publishes(new FixedPart(question)));
    }

    private async Task<Guid> Key(TestTeam team, ApiScopes scopes)
    {
        var key = (await database.Keys.Create(team.Owner, team.Id, "Some name", scopes, Learner.Cancel)).Succeeded();
        return (await database.Keys.Find(key!, Learner.Cancel))!.Key;
    }
}

public sealed class ApiKeysOnSqlite(SqliteDatabase database) : ApiKeyTests(database), IClassFixture<SqliteDatabase>;

public sealed class ApiKeysOnPostgreSql(PostgreSqlDatabase database)
    : ApiKeyTests(database), IClassFixture<PostgreSqlDatabase>;
