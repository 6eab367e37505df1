namespace Interview.Simulation.Formulas.RateLimiting;

/// <summary>
/// A rate limiter that uses the generic cell rate algorithm: a token bucket that stores a timestamp instead of a count.
/// </summary>
/// <remarks>
/// ITU-T I.371, 2004, annex A (virtual scheduling). The timestamp is the theoretical arrival time: when the next
/// request would arrive at the steady rate. A request can be early by up to the burst allowance.
/// </remarks>
public sealed record Gcra : IRateLimiter
{
    private long _theoreticalMs;

    /// <summary>Creates a limiter with no recorded requests.</summary>
    /// <param name="intervalMs">The milliseconds between evenly spread requests; from 1 to 86,400,000.</param>
    /// <param name="burst">The simultaneous requests allowed beyond the first; from 0 to 1,000,000.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public Gcra(int intervalMs, int burst)
    {
        IntervalMs = Required.Within(intervalMs, 1, 86_400_000);
        Burst = Required.Within(burst, 0, 1_000_000);
    }

    /// <summary>The interval between requests at the steady rate, in milliseconds.</summary>
    public int IntervalMs { get; }

    /// <summary>The number of simultaneous requests allowed beyond the first.</summary>
    public int Burst { get; }

    /// <summary>How far the theoretical arrival time may be ahead of the current time, in milliseconds.</summary>
    private long MaxAheadMs => (Burst + 1L) * IntervalMs;

    /// <summary>Returns the milliseconds until the limiter fully resets, assuming no more requests.</summary>
    /// <param name="atMs">The time, in milliseconds.</param>
    public long ResetAfterMs(long atMs) => Math.Max(0, _theoreticalMs - atMs);

    /// <inheritdoc/>
    public Admission Ask(long atMs, int requests = 1)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(atMs);
        ArgumentOutOfRangeException.ThrowIfNegative(requests);
        var theoreticalMs = Math.Max(_theoreticalMs, atMs);
        var theoreticalIfAdmittedMs = theoreticalMs + ((long)requests * IntervalMs);
        var allowedAtMs = theoreticalIfAdmittedMs - MaxAheadMs;
        if (allowedAtMs <= atMs)
        {
            var admitted = this with { _theoreticalMs = theoreticalIfAdmittedMs };
            return new(admitted, Passes: true, admitted.RemainingAt(atMs), RetryAfterMs: 0);
        }

        var rejected = this with { _theoreticalMs = theoreticalMs };
        long? retryAfterMs = requests > Burst + 1L ? null : allowedAtMs - atMs;
        return new(rejected, Passes: false, rejected.RemainingAt(atMs), retryAfterMs);
    }

    private int RemainingAt(long atMs)
    {
        var aheadMs = _theoreticalMs - atMs;
        return (int)Math.Max(0, (MaxAheadMs - aheadMs) / IntervalMs);
    }
}
