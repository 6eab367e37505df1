namespace Interview.Web.Tests.Hosting;

/// <summary>A clock that tests move, whatever the real time is. Timeouts never expire on it.</summary>
/// <remarks>Each reading takes a millisecond, so that records keep the order in which a test made them.</remarks>
public sealed class TestClock : TimeProvider
{
    /// <summary>
    /// A Wednesday at noon, far from a day's boundaries. It's in the future because clients go by the real time when
    /// they discard expired cookies.
    /// </summary>
    public static readonly DateTimeOffset Start = new(2040, 1, 11, 12, 0, 0, TimeSpan.Zero);

    private long _readings;
    private bool _isStopped;

    /// <summary>How far a test has moved this clock.</summary>
    public TimeSpan Offset { get; set; }

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    /// <summary>From now on, only <see cref="Offset"/> moves the clock. Use it where seconds matter.</summary>
    public void Stop() => _isStopped = true;

    public void Resume() => _isStopped = false;

    public override DateTimeOffset GetUtcNow()
    {
        if (!_isStopped)
        {
            Interlocked.Increment(ref _readings);
        }

        return Start + Offset + TimeSpan.FromMilliseconds(Interlocked.Read(ref _readings));
    }

    public override long GetTimestamp() => GetUtcNow().UtcTicks;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        // Delays still have to end, because the app retries and shuts down with them. They don't move the clock.
        var isTimeout = state is CancellationTokenSource;
        return base.CreateTimer(callback, state, isTimeout ? Timeout.InfiniteTimeSpan : dueTime, period);
    }
}
