using Interview.Data.Live;
using Interview.Data.Mocks;
using Interview.Data.Tests.Databases;
using Interview.Mocks.Sessions;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Mocks;

public abstract class FollowTests(Database database)
{
    [Fact]
    public async Task A_change_wakes_the_one_who_follows()
    {
        var state = await Round.WithPartner(database);

        await Follower.AssertNotified(database.Mocks, state, () => state.Clock(MockEventKind.Started));
        await Follower.AssertNotified(
            database.Mocks, state, () => state.Write(MockRole.Candidate, MockDocument.Notes, "A cache"));
    }

    [Fact]
    public async Task Who_waits_for_a_partner_hears_them_come()
    {
        var (host, partner) = (await Visitor(), await Visitor());
        var sessions = database.Mocks;
        var id = await sessions.Create(
            host, "chat", InterviewLevel.Senior, 45, new Partner(MockRole.Interviewer), Learner.Cancel);
        var key = (await sessions.Find(host, id, Learner.Cancel))!.InviteKey!;

        await Follower.AssertNotified(
            sessions, host, id, () => database.MockInvitations.Join(partner, key, Learner.Cancel));
    }

    [Fact]
    public async Task For_a_stranger_there_is_nothing_to_follow()
    {
        var state = await Round.WithPartner(database);

        var numbers = database.Mocks.WatchChanges(await Visitor(), state.Id, Learner.Cancel);

        Assert.Empty(
            await numbers.ToListAsync(Learner.Cancel).AsTask().WaitAsync(Follower.WaitTimeout, Learner.Cancel));
    }

    [Fact]
    public async Task The_last_follower_who_leaves_leaves_nothing_behind()
    {
        var state = await Round.WithPartner(database);
        var changes = database.Services.GetRequiredService<ChangeNotifier>();
        using var gone = new CancellationTokenSource();
        await using var leaving = database.Mocks.WatchChanges(state.Candidate, state.Id, gone.Token)
            .GetAsyncEnumerator(Learner.Cancel);
        Assert.True(await leaving.MoveNextAsync());

        await Follower.AssertNotified(database.Mocks, state, async () =>
        {
            var waiting = leaving.MoveNextAsync().AsTask();
            await gone.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);
            Assert.True(changes.HasSubscribers(state.Id));
            await state.Clock(MockEventKind.Started);
        });

        Assert.False(changes.HasSubscribers(state.Id));
    }

    private Task<Guid> Visitor() => database.Visitors.Create(Learner.Cancel);
}

public sealed class FollowingOnSqlite(SqliteDatabase database) : FollowTests(database), IClassFixture<SqliteDatabase>;

public sealed class FollowingOnPostgreSql(PostgreSqlDatabase database)
    : FollowTests(database), IClassFixture<PostgreSqlDatabase>;
