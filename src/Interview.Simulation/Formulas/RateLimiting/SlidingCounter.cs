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
    private int _before;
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
        var since = atMs % WindowMs;
        var before = window == _window ? _before : window == _window + 1 ? _count : 0;
        var count = window == _window ? _count : 0;

        // Weighted counts are scaled by the window length to avoid rounding.
        var free = ((long)(Limit - count) * WindowMs) - (before * (WindowMs - since));
        var passes = (long)requests * WindowMs <= free;
        var next = this with { _window = window, _before = before, _count = passes ? count + requests : count };
        var remaining = (free - (passes ? (long)requests * WindowMs : 0)) / WindowMs;
        long? retry = passes ? 0 : requests > Limit ? null : Wait(before, count, since, requests);
        return new(next, passes, (int)Math.Max(0, remaining), retry);
    }

    /// <summary>Returns the milliseconds until the requests fit, which may be in the next window.</summary>
    private long Wait(int before, int count, long since, int requests)
    {
        if (count + requests <= Limit)
        {
            // before x (window - t) <= (limit - count - requests) x window, for the earliest whole t.
            return WindowMs - ((long)(Limit - count - requests) * WindowMs / before) - since;
        }

        var inNext = count == 0 ? 0 : WindowMs - ((long)(Limit - requests) * WindowMs / count);
        return WindowMs - since + Math.Max(0, inNext);
    }
}
