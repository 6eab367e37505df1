namespace Interview.Simulation.Formulas.RateLimiting;

/// <summary>A fixed window rate limiter, whose counter resets at every multiple of the window length.</summary>
/// <remarks>Twice the limit can pass around a boundary: at the end of one window and the start of the next.</remarks>
internal sealed record FixedWindow : IRateLimiter
{
    private long _window;
    private int _count;

    /// <summary>Creates a limiter with no recorded requests.</summary>
    /// <param name="limit">The maximum requests per window; from 1 to 1,000,000.</param>
    /// <param name="windowMs">The length of a window in milliseconds; from 1 to 86,400,000.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public FixedWindow(int limit, int windowMs)
    {
        Limit = Required.Within(limit, 1, 1_000_000);
        WindowMs = Required.Within(windowMs, 1, 86_400_000);
    }

    /// <summary>The maximum number of requests per window.</summary>
    public int Limit { get; }

    /// <summary>The length of a window in milliseconds.</summary>
    public int WindowMs { get; }

    /// <summary>Returns the maximum requests admitted in any interval of a given length, excluding its end.</summary>
    /// <param name="spanMs">The length in milliseconds; from 1 to 1,000,000,000,000.</param>
    /// <exception cref="ArgumentOutOfRangeException">The length is outside its range.</exception>
    public Explained<long> MostIn(long spanMs)
    {
        Required.Within(spanMs, 1, 1_000_000_000_000);

        // A 1 ms interval fits in one window. A longer one can straddle an extra boundary.
        var windows = ((spanMs - 2 + WindowMs) / WindowMs) + 1;
        return new(windows * Limit,
        [
            new("The span can touch this many windows, and each admits its whole limit.",
                $"{windows} x {Limit} = {windows * Limit}"),
        ]);
    }

    /// <inheritdoc/>
    public Admission Ask(long atMs, int requests = 1)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(atMs);
        ArgumentOutOfRangeException.ThrowIfNegative(requests);
        var window = atMs / WindowMs;
        var count = window == _window ? _count : 0;
        var remaining = Limit - count;
        if (requests <= remaining)
        {
            var admitted = this with { _window = window, _count = count + requests };
            return new(admitted, Passes: true, remaining - requests, RetryAfterMs: 0);
        }

        var rejected = this with { _window = window, _count = count };
        var nextWindowAtMs = (window + 1) * WindowMs;
        long? retryAfterMs = requests > Limit ? null : nextWindowAtMs - atMs;
        return new(rejected, Passes: false, remaining, retryAfterMs);
    }
}
