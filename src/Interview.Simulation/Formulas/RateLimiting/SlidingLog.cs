using System.Collections.Immutable;

namespace Interview.Simulation.Formulas.RateLimiting;

/// <summary>
/// An exact sliding window rate limiter, which stores the time of every request admitted in the window.
/// </summary>
/// <remarks>An entry expires after one full window, so no interval of that length exceeds the limit.</remarks>
internal sealed record SlidingLog : IRateLimiter
{
    private ImmutableQueue<Passed> _log = [];
    private int _count;

    /// <summary>Creates a limiter with no recorded requests.</summary>
    /// <param name="limit">The maximum requests per window; from 1 to 1,000,000.</param>
    /// <param name="windowMs">The length of a window in milliseconds; from 1 to 86,400,000.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public SlidingLog(int limit, int windowMs)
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
        var windows = (spanMs + WindowMs - 1) / WindowMs;
        return new(windows * Limit,
        [
            new("This many windows cover the span, each with the limit.", $"{windows} x {Limit} = {windows * Limit}"),
        ]);
    }

    /// <inheritdoc/>
    public Admission Ask(long atMs, int requests = 1)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(atMs);
        ArgumentOutOfRangeException.ThrowIfNegative(requests);
        var log = _log;
        var count = _count;
        while (!log.IsEmpty && atMs - log.Peek().AtMs >= WindowMs)
        {
            log = log.Dequeue(out var expired);
            count -= expired.Requests;
        }

        if (requests > Limit - count)
        {
            long? retryAfterMs = requests > Limit ? null : MsUntilExpired(log, count + requests - Limit, atMs);
            return new(this with { _log = log, _count = count }, Passes: false, Limit - count, retryAfterMs);
        }

        if (requests > 0)
        {
            log = log.Enqueue(new Passed(atMs, requests));
            count += requests;
        }

        return new(this with { _log = log, _count = count }, Passes: true, Limit - count, RetryAfterMs: 0);
    }

    /// <summary>Returns the milliseconds until the given number of logged requests have expired.</summary>
    private long MsUntilExpired(ImmutableQueue<Passed> log, int requestsToExpire, long atMs)
    {
        foreach (var passed in log)
        {
            requestsToExpire -= passed.Requests;
            if (requestsToExpire <= 0)
            {
                return passed.AtMs + WindowMs - atMs;
            }
        }

        return 0;
    }

    private sealed record Passed(long AtMs, int Requests);
}
