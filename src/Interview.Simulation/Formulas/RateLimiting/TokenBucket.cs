namespace Interview.Simulation.Formulas.RateLimiting;

/// <summary>
/// A token bucket rate limiter. Tokens refill at a constant rate up to a capacity, and each request uses one.
/// </summary>
/// <remarks>
/// It starts full, so in any time T at most burst + rate x T requests pass. Tokens are counted in parts of
/// 1 / <see cref="PeriodMs"/>, so that no refill is ever rounded.
/// </remarks>
internal sealed record TokenBucket : IRateLimiter
{
    private long _parts;
    private long _filledAtMs;

    /// <summary>Creates a full bucket.</summary>
    /// <param name="permits">The tokens added per period; from 1 to 1,000,000.</param>
    /// <param name="periodMs">The period in milliseconds; from 1 to 86,400,000.</param>
    /// <param name="burst">How many tokens the bucket holds; from 1 to 1,000,000.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public TokenBucket(int permits, int periodMs, int burst)
    {
        Permits = Required.Within(permits, 1, 1_000_000);
        PeriodMs = Required.Within(periodMs, 1, 86_400_000);
        Burst = Required.Within(burst, 1, 1_000_000);
        _parts = CapacityInParts;
    }

    /// <summary>The number of tokens added per period.</summary>
    public int Permits { get; }

    /// <summary>The refill period, in milliseconds.</summary>
    public int PeriodMs { get; }

    /// <summary>The bucket's capacity, in tokens.</summary>
    public int Burst { get; }

    private long CapacityInParts => (long)Burst * PeriodMs;

    private int WholeTokens => (int)(_parts / PeriodMs);

    /// <summary>Returns the maximum requests admitted in any interval of a given length, including both ends.</summary>
    /// <param name="spanMs">The length in milliseconds; from 0 to 1,000,000,000,000.</param>
    /// <exception cref="ArgumentOutOfRangeException">The length is outside its range.</exception>
    public Explained<long> MostIn(long spanMs)
    {
        Required.Within(spanMs, 0, 1_000_000_000_000);
        var max = Burst + (spanMs * Permits / PeriodMs);
        return new(max,
        [
            new("A full bucket, plus the tokens refilled in that time.",
                $"floor({Burst} + {Permits} x {spanMs} ms / {PeriodMs} ms) = {max}"),
        ]);
    }

    /// <inheritdoc/>
    public Admission Ask(long atMs, int requests = 1)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(atMs);
        ArgumentOutOfRangeException.ThrowIfNegative(requests);
        var now = Math.Max(atMs, _filledAtMs);
        var parts = PartsAt(now);
        var cost = (long)requests * PeriodMs;
        if (cost <= parts)
        {
            var admitted = this with { _parts = parts - cost, _filledAtMs = now };
            return new(admitted, Passes: true, admitted.WholeTokens, RetryAfterMs: 0);
        }

        var rejected = this with { _parts = parts, _filledAtMs = now };
        var refillMs = (cost - parts + Permits - 1) / Permits;
        long? retryAfterMs = requests > Burst ? null : refillMs;
        return new(rejected, Passes: false, rejected.WholeTokens, retryAfterMs);
    }

    private long PartsAt(long nowMs)
    {
        var elapsedMs = nowMs - _filledAtMs;
        var missing = CapacityInParts - _parts;

        // Check for a full refill first, because the multiplication could overflow.
        if (elapsedMs > missing / Permits)
        {
            return CapacityInParts;
        }

        return _parts + (elapsedMs * Permits);
    }
}
