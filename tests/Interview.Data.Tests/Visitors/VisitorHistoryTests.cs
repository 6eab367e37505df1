using Interview.Data.Crash;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring;
using Interview.Data.Tests.Mocks;
using Interview.Data.Visitors;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Visitors;

public abstract class VisitorHistoryTests(Database database)
{
    private static CancellationToken Cancel => Learner.Cancel;

    private VisitorHistories Histories => database.Services.GetRequiredService<VisitorHistories>();

    [Fact]
    public async Task A_history_is_offered_with_its_size_and_takes_in_what_the_new_browser_did()
    {
        var earlier = await Learner.StartPractice(database);
        database.Clock.Advance(TimeSpan.FromDays(2));
        await earlier.Answers(0, "0");
        var expected = new VisitorHistory(earlier.User, Answers: 1, Mocks: 0, database.Clock.GetUtcNow());
        database.Clock.Advance(TimeSpan.FromDays(2));
        var current = (await Round.Alone(database)).Candidate;
        Assert.Equal([expected], await Histories.List(current, Cancel));
        Assert.Equal([current], (await Histories.List(earlier.User, Cancel)).Select(history => history.Visitor));

        Assert.True(await Histories.Continue(earlier.User, current, Cancel));

        Assert.Equal(
            [expected with { Mocks = 1, LastActiveAt = database.Clock.GetUtcNow() }],
            await Histories.List(current: null, Cancel));
    }

    [Fact]
    public async Task An_accounts_history_is_never_offered()
    {
        var account = await TestTeam.Account(database);
        await database.Kept.Bookmark(account, "guide/replication/lag", isBookmarked: true, Cancel);

        await AssertNotOffered(account);
    }

    [Fact]
    public async Task A_candidates_attempt_is_never_offered_and_neither_is_its_anonymous_copy()
    {
        var team = await TestTeam.Create(database);
        var set = await team.Publishes(new FixedPart(database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a")).Id));
        var attempt = await Attempt.Start(database, (await team.Invites(await team.Assesses(set))).Key);
        await database.Kept.Bookmark(attempt.Seat.Learner, "guide/replication/lag", isBookmarked: true, Cancel);
        await database.Kept.Bookmark(attempt.Browser, "guide/replication/lag", isBookmarked: true, Cancel);
        await attempt.Submits();
        await AssertNotOffered(attempt.Seat.Learner);
        await AssertNotOffered(attempt.Browser);
        await database.Data.Delete(attempt.Browser, Cancel);
        var before = await Histories.List(current: null, Cancel);

        await database.CandidateData.Delete(team.Owner, team.Id, attempt.Candidate, Cancel);

        Assert.Equal(before, await Histories.List(current: null, Cancel));
    }

    [Fact]
    public async Task A_seat_in_a_friends_room_is_never_offered()
    {
        var round = await Round.WithPartner(database);

        await AssertNotOffered(round.Candidate);
        await AssertNotOffered(round.Interviewer);
    }

    private async Task AssertNotOffered(Guid user)
    {
        Assert.DoesNotContain(await Histories.List(current: null, Cancel), history => history.Visitor == user);
        Assert.False(await Histories.Continue(user, current: null, Cancel));
    }
}

public sealed class VisitorHistoriesOnSqlite(SqliteDatabase database)
    : VisitorHistoryTests(database), IClassFixture<SqliteDatabase>;

public sealed class VisitorHistoriesOnPostgreSql(PostgreSqlDatabase database)
    : VisitorHistoryTests(database), IClassFixture<PostgreSqlDatabase>;
