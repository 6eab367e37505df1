using Interview.Data.Crash;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;

namespace Interview.Data.Tests.Hiring.Assessing;

public abstract class DeletionRequestTests(Database database)
{
    [Fact]
    public async Task A_request_reaches_the_team_once_and_is_open_until_the_candidate_is_deleted()
    {
        var team = await TestTeam.Create(database);
        var question = database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a")).Id;
        var assessment = await team.Assesses(await team.Publishes(new FixedPart(question)));
        var candidate = await team.Invites(assessment);
        database.Clock.Advance(TimeSpan.FromMinutes(1));

        Assert.IsType<Refusal.NotFound>((await database.DeletionRequests.Submit("unknown", Learner.Cancel)).Refusal);
        (await database.DeletionRequests.Submit(candidate.Key, Learner.Cancel)).Succeeded();
        (await database.DeletionRequests.Submit(candidate.Key, Learner.Cancel)).Succeeded();

        var asked = Assert.Single(await Open());
        Assert.Equal(
            (candidate.Candidate, "Some Name", assessment, database.Clock.Now),
            (asked.Candidate, asked.Name, asked.Assessment, asked.AskedAt));
        var log = (await database.Audit.ListPage(team.Owner, team.Id, 1, 2, Learner.Cancel))!;
        Assert.Equal(TeamAction.AskedForDeletion, log[0].Action);
        Assert.Single(log, entry => entry.Action == TeamAction.AskedForDeletion);
        Assert.Null(log[0].By);

        await database.CandidateData.Delete(team.Curator, team.Id, candidate.Candidate, Learner.Cancel);
        Assert.Empty(await Open());

        async Task<IReadOnlyList<DeletionRequest>> Open() =>
            (await database.DeletionRequests.ListOpen(team.Curator, team.Id, Learner.Cancel))!;
    }
}

public sealed class DeletionRequestsOnSqlite(SqliteDatabase database)
    : DeletionRequestTests(database), IClassFixture<SqliteDatabase>;

public sealed class DeletionRequestsOnPostgreSql(PostgreSqlDatabase database)
    : DeletionRequestTests(database), IClassFixture<PostgreSqlDatabase>;
