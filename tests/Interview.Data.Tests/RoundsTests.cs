using System.Collections.Concurrent;
using System.Threading.Channels;

namespace Interview.Data.Tests;

public sealed class RoundsTests
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    private readonly StepClock _clock = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(typeof(IOException))]
    [InlineData(typeof(TaskCanceledException))] // a call that ran out of time
    public async Task A_round_that_fails_is_logged_and_the_next_one_runs(Type failure)
    {
        var reason = (Exception)Activator.CreateInstance(failure)!;
        using var rounds = await Start(_ => throw reason);

        (await _clock.NextPause(rounds)).End();
        (await _clock.NextPause(rounds)).End();
        await _clock.NextPause(rounds);

        Assert.Equal([reason, reason], rounds.Logged);
    }

    [Fact]
    public async Task The_time_that_a_round_takes_is_part_of_the_time_between_two()
    {
        using var rounds = await Start(_ => Task.FromResult(_clock.Passed += Hour / 4));

        var first = await _clock.NextPause(rounds);
        first.End();
        var second = await _clock.NextPause(rounds);

        Assert.Equal((Hour, Hour * 3 / 4), (first.Length, second.Length));
    }

    [Fact]
    public async Task Stopping_between_two_rounds_starts_no_other()
    {
        using var rounds = await Start(_ => throw new InvalidOperationException("A round ran."));
        await _clock.NextPause(rounds);

        await rounds.StopAsync(Cancel);

        Assert.True(rounds.ExecuteTask!.IsCompletedSuccessfully);
        Assert.Empty(rounds.Logged);
    }

    [Fact]
    public async Task Stopping_within_a_round_ends_it_and_is_no_failure()
    {
        var begun = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var rounds = await Start(cancel =>
        {
            begun.SetResult();
            return Task.Delay(Timeout.Infinite, cancel);
        });
        (await _clock.NextPause(rounds)).End();
        await begun.Task;

        await rounds.StopAsync(Cancel);

        Assert.True(rounds.ExecuteTask!.IsCompletedSuccessfully);
        Assert.Empty(rounds.Logged);
    }

    private async Task<HourlyRounds> Start(Func<CancellationToken, Task> round)
    {
        var rounds = new HourlyRounds(round, _clock);
        await rounds.StartAsync(Cancel);
        return rounds;
    }

    private sealed record Pause(TimeSpan Length, Action End);

    private sealed class HourlyRounds(Func<CancellationToken, Task> round, TimeProvider time)
        : PeriodicService(Hour, time)
    {
        public ConcurrentQueue<Exception> Logged { get; } = new();

        protected override Task RunOnce(CancellationToken cancel) => round(cancel);

        protected override void LogFailure(Exception reason) => Logged.Enqueue(reason);
    }

    /// <summary>A clock whose timers fire only when the test triggers them.</summary>
    private sealed class StepClock : TimeProvider
    {
        private readonly Channel<Pause> _pauses = Channel.CreateUnbounded<Pause>();

        public TimeSpan Passed { get; set; }

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Passed.Ticks;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            _pauses.Writer.TryWrite(new Pause(dueTime, () => callback(state)));
            return base.CreateTimer(_ => { }, state: null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }

        /// <summary>Waits for the service's next delay. Fails if the service stops instead.</summary>
        public async Task<Pause> NextPause(PeriodicService rounds)
        {
            var next = _pauses.Reader.ReadAsync(Cancel).AsTask();
            Assert.Same(next, await Task.WhenAny(next, rounds.ExecuteTask!));
            return await next;
        }
    }
}
