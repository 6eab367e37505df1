namespace Interview.Simulation.Formulas.RateLimiting;

/// <summary>
/// A rate limiter that approximates a sliding window by weighting the previous window's count by its overlap.
/// </summary>
/// <remarks>
/// It assumes that the previous window's requests were evenly spaced, so it can err in either direction, but it stores
/// two counters instead of an entry per request. The weighted sum isn't rounded.
/// </remarks>
public sealed record SlidingCounter : IRateLimiter
{
    private long _window;
    private int _previousCount;
    private int _count;

    /// <summary>Creates a limiter with no recorded requests.</summary>
    /// <param name="limit">The maximum requests per window; from 1 to 1,000,000.</param>
    /// <param name="windowMs">The length of a window in milliseconds; from 1 to 86,400,000.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public SlidingCounter(int limit, int windowMs)
    {
        Limit = Required.Within(limit, 1, 1_000_000);
        WindowMs = Required.Within(windowMs, 1, 86_400_000);
    }

    /// <summary>The maximum number of requests per window.</summary>
    public int Limit { get; }

    /// <summary>The length of a window in milliseconds.</summary>
    public int WindowMs { get; }

    /// <inheritdoc/>
    public Admission Ask(long atMs, int requests = 1)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(atMs);
        ArgumentOutOfRangeException.ThrowIfNegative(requests);
        var window = atMs / WindowMs;
        var elapsedMs = atMs % WindowMs;
        var before = CountBefore(window);
        var count = window == _window ? _count : 0;

        // Weighted counts are scaled by the window length to avoid rounding.
        var free = ((long)(Limit - count) * WindowMs) - (before * (WindowMs - elapsedMs));
        var cost = (long)requests * WindowMs;
        if (cost <= free)
        {
            var admitted = this with { _window = window, _previousCount = before, _count = count + requests };
            return new(admitted, Passes: true, ToRequests(free - cost), RetryAfterMs: 0);
        }

        var rejected = this with { _window = window, _previousCount = before, _count = count };
        long? retryAfterMs = requests > Limit ? null : GetRetryAfterMs(before, count, elapsedMs, requests);
        return new(rejected, Passes: false, ToRequests(free), retryAfterMs);
    }

    /// <summary>Returns the number of requests admitted in the window before the given one.</summary>
    private int CountBefore(long window)
    {
        if (window == _window)
        {
            return _previousCount;
        }

        return window == _window + 1 ? _count : 0;
    }

    private int ToRequests(long scaledCount) => (int)Math.Max(0, scaledCount / WindowMs);

    /// <summary>Returns the milliseconds until the requests fit, which may be in the next window.</summary>
    private long GetRetryAfterMs(int before, int count, long elapsedMs, int requests)
    {
        if (count + requests <= Limit)
        {
            // before x (window - t) <= (limit - count - requests) x window, for the earliest whole t.
            return WindowMs - ((long)(Limit - count - requests) * WindowMs / before) - elapsedMs;
        }

        var waitInNextWindowMs = count == 0 ? 0 : WindowMs - ((long)(Limit - requests) * WindowMs / count);
        return WindowMs - elapsedMs + Math.Max(0, waitInNextWindowMs);
    }
}
