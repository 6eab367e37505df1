namespace Interview.Simulation.Formulas.Hashing;

/// <summary>Jump consistent hashing: maps keys to numbered buckets with no state and minimal movement.</summary>
/// <remarks>
/// J. Lamping, E. Veach, "A Fast, Minimal Memory, Consistent Hash Algorithm", 2014. With n + 1 buckets a key stays or
/// jumps to the new one, with chance 1/(n+1). Buckets are added and removed at the end only.
/// </remarks>
internal static class JumpHash
{
    /// <summary>The multiplier of the paper's linear congruential generator, which the key seeds.</summary>
    private const ulong Multiplier = 2862933555777941757;

    /// <summary>Returns a key's bucket, from 0 to <paramref name="buckets"/> - 1.</summary>
    /// <param name="key">The hash of a key; any value.</param>
    /// <param name="buckets">The number of buckets; at least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="buckets"/> is less than 1.</exception>
    public static int GetBucket(ulong key, int buckets)
    {
        Required.Within(buckets, 1, int.MaxValue);
        var bucket = -1L;
        var next = 0L;
        while (next < buckets)
        {
            bucket = next;
            key = unchecked((key * Multiplier) + 1);

            // The upper 31 bits, as a number in (0, 1], determine the next bucket that the key jumps to.
            next = (long)((bucket + 1) * ((1L << 31) / (double)((key >> 33) + 1)));
        }

        return (int)bucket;
    }
}
