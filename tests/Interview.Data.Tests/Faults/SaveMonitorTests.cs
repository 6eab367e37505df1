using Interview.Data.Outages;
using Interview.Data.Tests.Databases;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Interview.Data.Tests.Faults;

/// <summary>Which saves count as an outage. Each test has an exam, and a node of its own.</summary>
public sealed class SaveMonitorTests(SqliteDatabase database) : IClassFixture<SqliteDatabase>, IAsyncLifetime
{
    private static readonly SqliteException FullDisk = new("database or disk is full", errorCode: 13);

    private ServiceProvider _node = null!;
    private Learner _learner = null!;
    private DateTimeOffset _deadline;

    private SaveMonitor Saves => _node.GetRequiredService<SaveMonitor>();

    public async ValueTask InitializeAsync()
    {
        _node = await database.Start();
        _learner = await Learner.StartExam(database);
        _deadline = (await _learner.GetSession()).Deadline!.Value;
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Theory]
    [InlineData(PostgresErrorCodes.DiskFull, SaveFailureCause.FullDisk)]
    [InlineData(PostgresErrorCodes.LockNotAvailable, SaveFailureCause.Overload)]
    [InlineData(PostgresErrorCodes.QueryCanceled, SaveFailureCause.Overload)]
    [InlineData(PostgresErrorCodes.TooManyConnections, SaveFailureCause.Overload)]
    [InlineData(PostgresErrorCodes.ReadOnlySqlTransaction, SaveFailureCause.Unavailable)]
    public async Task A_failure_is_named_until_a_save_succeeds(string sqlState, SaveFailureCause cause)
    {
        await KeepFailing(new PostgresException("Failed", "ERROR", "ERROR", sqlState), seconds: 20);
        Assert.Equal(cause, Saves.Failure?.Cause);

        await Succeed(SaveKind.Answer);

        Assert.Null(Saves.Failure);
        Assert.Equal(20 + 30, await GetSecondsAdded());
    }

    [Fact]
    public async Task A_failure_ends_when_nothing_is_retried_anymore()
    {
        await KeepFailing(FullDisk, seconds: 20);

        database.Clock.Advance(TimeSpan.FromMinutes(1));

        Assert.Null(Saves.Failure);
        await Succeed(SaveKind.Answer);
        Assert.Equal(18 + 30, await GetSecondsAdded()); // until the last try
    }

    [Fact]
    public async Task Moving_to_another_question_does_not_hide_an_answer_that_still_fails()
    {
        await KeepFailing(FullDisk, seconds: 6);
        await Succeed(SaveKind.Progress);
        await KeepFailing(FullDisk, seconds: 6);

        await Succeed(SaveKind.Answer);

        Assert.Equal(12 + 30, await GetSecondsAdded());
    }

    [Theory]
    [InlineData(PostgresErrorCodes.CharacterNotInRepertoire), InlineData(PostgresErrorCodes.ProgramLimitExceeded)]
    public async Task An_answer_that_the_database_rejects_is_no_outage(string sqlState)
    {
        await KeepFailing(new PostgresException("Rejected", "ERROR", "ERROR", sqlState), seconds: 20);
        Assert.Null(Saves.Failure);

        await Succeed(SaveKind.Answer);

        Assert.Equal(0, await GetSecondsAdded());
    }

    [Fact]
    public async Task A_flood_of_saves_that_wait_for_each_other_is_no_outage()
    {
        var start = new TaskCompletionSource();
        var flood = Task.WhenAll(
            Enumerable.Range(0, 60).Select(_ => Saves.Run(_learner.Session, SaveKind.Answer, Save)));

        start.SetResult();

        Assert.All(await flood, Assert.Null);
        Assert.Equal(0, await GetSecondsAdded());

        async Task<SaveFailure?> Save()
        {
            await start.Task;
            database.Clock.Advance(TimeSpan.FromSeconds(1));
            return Saves.Failure;
        }
    }

    [Fact]
    public async Task A_node_that_stops_first_gives_back_what_it_has_measured()
    {
        await KeepFailing(FullDisk, seconds: 20);

        await ActivatorUtilities.CreateInstance<SaveDelayService>(_node).StopAsync(Learner.Cancel);

        Assert.Equal(18 + 30, await GetSecondsAdded());
    }

    private async Task KeepFailing(Exception error, int seconds)
    {
        for (var elapsed = 0; elapsed < seconds; elapsed += 2)
        {
            var save = Saves.Run(_learner.Session, SaveKind.Answer, () => Task.FromException<bool>(error));
            Assert.Same(error, await Record.ExceptionAsync(() => save));
            database.Clock.Advance(TimeSpan.FromSeconds(2));
        }
    }

    private Task<bool> Succeed(SaveKind kind) => Saves.Run(_learner.Session, kind, () => Task.FromResult(true));

    private async Task<double> GetSecondsAdded() =>
        ((await _learner.GetSession()).Deadline - _deadline)!.Value.TotalSeconds;
}
