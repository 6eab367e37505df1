using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;

namespace Interview.Data.Tests.Mocks;

public abstract class ConcurrentEventTests(Database database)
{
    [Fact]
    public async Task Computing_an_event_blocks_no_write_and_is_repeated_after_a_conflict()
    {
        var state = await Round.Alone(database);
        await state.Clock(MockEventKind.Started);
        var computing = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var written = new ManualResetEventSlim();

        var slow = Task.Run(() => database.Mocks.Add(state.Candidate, state.Id, Reply, Learner.Cancel), Learner.Cancel);
        await computing.Task;
        (await state.AddEvent(MockRole.Candidate, MockEventKind.Said, "Hello")).Succeeded();
        written.Set();

        (await slow).Succeeded();
        var stored = (await state.SeenBy(MockRole.Candidate)).Events.Select(MockEventFormat.Write);
        Assert.Equal(["", "Hello", "Re: Hello"], stored.Select(entry => entry.Text));

        MockEvent[] Reply(MockSession session)
        {
            computing.TrySetResult();
            Assert.True(written.Wait(TimeSpan.FromMinutes(2), Learner.Cancel), "The other write was blocked.");
            return [new MessageSent(MockRole.Interviewer, $"Re: {(session.Events[^1] as MessageSent)?.Text}")];
        }
    }
}

public sealed class ConcurrentEventsOnSqlite(SqliteDatabase database)
    : ConcurrentEventTests(database), IClassFixture<SqliteDatabase>;

public sealed class ConcurrentEventsOnPostgreSql(PostgreSqlDatabase database)
    : ConcurrentEventTests(database), IClassFixture<PostgreSqlDatabase>;
