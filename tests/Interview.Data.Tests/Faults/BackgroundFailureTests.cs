using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Records;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Partners;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring;
using Interview.Data.Tests.Hiring.Messages;
using Interview.Data.Tests.Hiring.PassingScores;
using Interview.Data.Tests.Partners;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Faults;

/// <summary>A failing item blocks no other item, and is retried in the next run.</summary>
public abstract class BackgroundFailureTests(Database database)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Closing_assessments_continues_after_a_failure()
    {
        await CreateTwoAssessments();
        database.Clock.Advance(TimeSpan.FromDays(8));
        await using var db = database.Context();

        await AssertOnlyOneItemIsDelayed<TimedEvents>(
            events => events.PublishDue(Cancel), () => db.Assessments.CountAsync(row => !row.IsClosed, Cancel));
    }

    [Fact]
    public async Task Publishing_final_results_continues_after_a_failure()
    {
        await FinishTwoAttempts();
        await using var db = database.Context();

        await AssertOnlyOneItemIsDelayed<FinalResultPublisher>(
            results => results.PublishChanges(Cancel),
            () => db.Candidates.CountAsync(row => row.ResultDueAt != null, Cancel));
    }

    [Fact]
    public async Task Digests_continue_after_a_failure()
    {
        await FinishTwoAttempts();
        await using var db = database.Context();

        await AssertOnlyOneItemIsDelayed<NotificationDigests>(
            digests => digests.EnqueueDue(_ => Task.FromResult(true), Cancel),
            () => db.Notices.Select(row => row.UserId).Distinct().CountAsync(Cancel));
    }

    [Fact]
    public async Task Candidate_reminders_continue_after_a_failure()
    {
        var ids = await CreateTwoAssessments();
        await using var db = database.Context();
        var candidates = db.Candidates.Where(row => ids.Contains(row.AssessmentId));
        await candidates.ExecuteUpdateAsync(
            rows => rows.SetProperty(row => row.AwaitsReminder, true)
                .SetProperty(row => row.EmailState, EmailState.Sent),
            Cancel);
        database.Clock.Advance(TimeSpan.FromDays(6));

        await AssertOnlyOneItemIsDelayed<CandidateReminders>(
            reminders => reminders.EnqueueDue(Cancel),
            () => candidates.CountAsync(row => row.AwaitsReminder, Cancel));
    }

    [Fact]
    public async Task Deletion_warnings_and_deletions_continue_after_a_failure()
    {
        database.Clock.Advance(TimeSpan.FromDays(90));
        var ids = await CreateTwoAssessments();
        await using var db = database.Context();

        database.Clock.Advance(TimeSpan.FromDays(80));
        await AssertOnlyOneItemIsDelayed<DeletionWarnings>(
            warnings => warnings.EnqueueDue(Cancel),
            () => db.Assessments.CountAsync(row => ids.Contains(row.Id) && row.DeletionWarnedOf == null, Cancel));

        database.Clock.Advance(TimeSpan.FromDays(10));
        await AssertOnlyOneItemIsDelayed<CandidateData>(
            data => data.DeleteDue(Cancel), () => db.Candidates.CountAsync(Cancel));
    }

    [Fact]
    public async Task Pairing_and_expiring_matches_continue_after_a_failure()
    {
        await using var club = await Club.Open(database);
        await using var db = database.Context();
        var proposals = db.Matches.Where(row => row.State == MatchState.Proposed);
        foreach (var name in new[] { "Ana", "Ben", "Cy", "Dee" })
        {
            await club.Seeker(name, Club.Evening);
        }

        await AssertOnlyOneItemIsDelayed<Matchmaker>(
            matchmaker => matchmaker.Match(Cancel), async () => 2 - await proposals.CountAsync(Cancel));

        club.AdvanceTo(Club.Evening);
        await AssertOnlyOneItemIsDelayed<MatchUpkeep>(
            upkeep => upkeep.Advance(Cancel), () => proposals.CountAsync(Cancel));
    }

    [Fact]
    public async Task A_partner_email_survives_a_failure_and_only_one_node_queues_it()
    {
        await using var club = await Club.Open(database);
        await using var node = await InterceptedNode.Start(database);
        await club.Seeker("Ana", Club.Evening);
        await club.Seeker("Ben", Club.Evening);
        await club.GetService<Matchmaker>().Match(Cancel);

        node.FailNextTransaction();
        await node.Get<MatchUpkeep>().EnqueueNotifications(Cancel);
        var first = Assert.Single(await database.Delivers());
        node.BeforeTransaction.Enqueue(() => club.GetService<MatchUpkeep>().EnqueueNotifications(Cancel));
        await node.Get<MatchUpkeep>().EnqueueNotifications(Cancel);

        Assert.NotEqual(first.Address, Assert.Single(await database.Delivers()).Address, StringComparer.Ordinal);
    }

    private async Task AssertOnlyOneItemIsDelayed<TJob>(Func<TJob, Task> run, Func<Task<int>> countPending)
        where TJob : notnull
    {
        await using var node = await InterceptedNode.Start(database);
        Assert.True(await countPending() > 1);

        node.FailNextTransaction();
        await run(node.Get<TJob>());
        Assert.Equal(1, await countPending());

        await run(node.Get<TJob>());
        Assert.Equal(0, await countPending());
    }

    private async Task<List<Guid>> CreateTwoAssessments()
    {
        var team = await TestTeam.Create(database);
        var set = await team.Publishes(new FixedPart((await ScriptedRound.Choice(team)).Id));
        var terms = TestTeam.Terms(database) with { Reminds = true };
        List<Guid> ids = [await team.Assesses(set, terms), await team.Assesses(set, terms)];
        await team.Invites(ids[0]);
        await team.Invites(ids[1]);
        return ids;
    }

    private async Task FinishTwoAttempts()
    {
        var team = await TestTeam.Create(database);
        var round = await ScriptedRound.Create(team, (new FixedPart((await ScriptedRound.Choice(team)).Id), 1));
        await round.AddAttempt(["0"]);
        await round.AddAttempt(["1"]);
    }
}

public sealed class BackgroundFailureOnSqlite(SqliteWithoutBank fixture)
    : BackgroundFailureTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class BackgroundFailureOnPostgreSql(PostgreSqlWithoutBank fixture)
    : BackgroundFailureTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
