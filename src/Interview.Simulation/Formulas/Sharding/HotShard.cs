using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Sharding;

/// <summary>Models the load on the shard that holds the hottest key.</summary>
/// <remarks>
/// A fluid model: all other keys spread evenly across shards. Real hash placement deviates randomly, and less so with
/// more keys.
/// </remarks>
/// <param name="TopShare">The share of requests for the most popular key; from 0 to 1.</param>
/// <param name="Shards">The number of shards (S); from 1 to 10^9.</param>
public sealed record HotShard(double TopShare, int Shards)
{
    private const int MaxShards = 1_000_000_000;
    private const int MaxParts = 1_000_000;

    /// <summary>The share of requests for the most popular key; from 0 to 1.</summary>
    public double TopShare { get; } = Required.Within(TopShare, 0, 1, nameof(TopShare));

    /// <summary>The number of shards (S); from 1 to 10^9.</summary>
    public int Shards { get; } = Required.Within(Shards, 1, MaxShards, nameof(Shards));

    /// <summary>Returns the fraction of all requests that the busiest shard receives.</summary>
    /// <param name="parts">
    /// The number of subkeys that the hot key is split into, spread across shards; from 1 to 10^6.
    /// </param>
    /// <param name="absorbed">
    /// The fraction of the hot key's requests absorbed by caching or coalescing; from 0 to 1.
    /// </param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public Explained<double> Load(int parts = 1, double absorbed = 0)
    {
        Required.Within(parts, 1, MaxParts);
        Required.Within(absorbed, 0, 1);
        var hot = TopShare * (1 - absorbed) * PartsOnFullestShard(parts) / parts;
        var rest = (1 - TopShare) / Shards;
        var hotFormula = Figure.Percent(TopShare, 4);
        if (absorbed != 0)
        {
            hotFormula += $" * (1 - {Figure.Format(absorbed, 6)})";
        }

        if (parts != 1)
        {
            hotFormula += $" * {PartsOnFullestShard(parts)} / {parts}";
        }

        return new(hot + rest,
        [
            new(
                "The busiest shard's traffic from the most popular key.",
                $"{hotFormula} = {Figure.Percent(hot, 4)}"),
            new(
                "Its even share of all other keys.",
                $"(1 - {Figure.Format(TopShare, 6)}) / {Shards} = {Figure.Percent(rest, 4)}"),
            new(
                "The sum of the two.",
                $"{Figure.Percent(hot, 4)} + {Figure.Percent(rest, 4)} = {Figure.Percent(hot + rest, 2)}"),
        ]);
    }

    /// <summary>Estimates by simulation the fraction of requests that the busiest shard receives.</summary>
    /// <param name="law">The key popularity distribution. Only its top key can be split.</param>
    /// <param name="shards">The number of shards (S); from 1 to 10^9.</param>
    /// <param name="parts">
    /// The number of subkeys that the hot key is split into, spread across shards; from 1 to 10^6.
    /// </param>
    /// <param name="absorbed">
    /// The fraction of the hot key's requests absorbed by caching or coalescing; from 0 to 1.
    /// </param>
    /// <param name="trials">The number of trials; at least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Estimate Sample(
        ZipfLaw law, int shards, int parts, double absorbed, int trials, Xoshiro256 random)
    {
        Required.Within(shards, 1, MaxShards);
        Required.Within(parts, 1, MaxParts);
        Required.Within(absorbed, 0, 1);

        // Subkey i is on shard i mod S, so no shard has more than shard 0.
        return Draw.Share(trials, () =>
        {
            var rank = law.Draw(random);
            if (rank > 1)
            {
                return random.Below(shards) == 0;
            }

            if (random.Happens(absorbed))
            {
                return false;
            }

            var subkey = random.Below(parts);
            return subkey % shards == 0;
        });
    }

    /// <summary>Returns the number of subkeys on the fullest shard.</summary>
    private int PartsOnFullestShard(int parts) => (parts + Shards - 1) / Shards;
}
