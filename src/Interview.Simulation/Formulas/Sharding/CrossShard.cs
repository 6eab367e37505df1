namespace Interview.Simulation.Formulas.Sharding;

/// <summary>Formulas for the throughput cost of cross-shard transactions.</summary>
/// <remarks>For the latency of scatter-gather queries, see <see cref="Tails.FanOut"/>.</remarks>
internal static class CrossShard
{
    /// <summary>The maximum supported number of shards.</summary>
    public const int MaxShards = 1_000_000;

    /// <summary>Returns the throughput of N shards as a multiple of one shard's: N / (1 + f).</summary>
    /// <param name="shards">The number of shards (N); from 1 to 1,000,000.</param>
    /// <param name="twoShardShare">
    /// The fraction of transactions that do full work on two shards (f); from 0 to 1. Ignored with one shard.
    /// </param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Explained<double> Capacity(int shards, double twoShardShare)
    {
        Required.Within(shards, 1, MaxShards);
        Required.Within(twoShardShare, 0, 1);
        var share = shards == 1 ? 0 : twoShardShare;
        var capacity = shards / (1 + share);
        var explanation = shards == 1
            ? "With one shard, there are no cross-shard transactions."
            : "The slots that a transaction takes, on average.";
        return new(capacity,
        [
            new(explanation, $"1 + {Figure.Format(share, 6)} = {Figure.Format(1 + share, 6)}"),
            new(
                "The total throughput, as a multiple of one shard's.",
                $"{shards} / {Figure.Format(1 + share, 6)} = {Figure.Format(capacity, 4)}"),
        ]);
    }
}
