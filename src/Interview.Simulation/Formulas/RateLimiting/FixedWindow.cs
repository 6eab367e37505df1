namespace Interview.Simulation.Formulas.RateLimiting;

/// <summary>A counter that starts again in each window; windows are aligned at multiples of their length.</summary>
/// <remarks>
/// Twice the limit passes around a boundary: all of one window at its end, all of the next at its start.
/// </remarks>
public sealed record FixedWindow : IRateLimiter
{
    private long _window;
    private int _count;

    /// <summary>A counter at 0.</summary>
    /// <param name="limit">How many requests pass in each window; from 1 to 1,000,000.</param>
    /// <param name="windowMs">The length of a window in milliseconds; from 1 to 86,400,000.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public FixedWindow(int limit, int windowMs)
    {
        Limit = Required.Within(limit, 1, 1_000_000);
        WindowMs = Required.Within(windowMs, 1, 86_400_000);
    }

    /// <summary>How many requests pass in each window.</summary>
    public int Limit { get; }

    /// <summary>The length of a window in milliseconds.</summary>
    public int WindowMs { get; }

    /// <summary>The most requests that pass in any stretch of a given length, its end excluded.</summary>
    /// <param name="spanMs">The length in milliseconds; from 1 to 1,000,000,000,000.</param>
    /// <exception cref="ArgumentOutOfRangeException">The length is outside its range.</exception>
    public Explained<long> MostIn(long spanMs)
    {
        Required.Within(spanMs, 1, 1_000_000_000_000);

        // A stretch of one millisecond lies in one window; a longer one can lie across a boundary more.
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
        var passes = requests <= Limit - count;
        var next = this with { _window = window, _count = passes ? count + requests : count };
        long? retry = passes ? 0 : requests > Limit ? null : ((window + 1) * WindowMs) - atMs;
        return new(next, passes, Limit - next._count, retry);
    }
}
