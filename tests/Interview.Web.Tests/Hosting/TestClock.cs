namespace Interview.Web.Tests.Hosting;

/// <summary>A running clock that tests can advance. Timeouts never expire on it, however slow the machine is.</summary>
public sealed class TestClock : TimeProvider
{
    private DateTimeOffset? _stoppedAt;

    /// <summary>How far this clock is ahead of the real one.</summary>
    public TimeSpan Offset { get; set; }

    /// <summary>From now on, only <see cref="Offset"/> moves the clock. Use it where seconds matter.</summary>
    public void Stop() => _stoppedAt ??= base.GetUtcNow();

    public void Resume() => _stoppedAt = null;

    public override DateTimeOffset GetUtcNow() => (_stoppedAt ?? base.GetUtcNow()) + Offset;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        // Delays still have to end, because the app retries and shuts down with them.
        var isTimeout = state is CancellationTokenSource;
        return base.CreateTimer(callback, state, isTimeout ? Timeout.InfiniteTimeSpan : dueTime, period);
    }
}
