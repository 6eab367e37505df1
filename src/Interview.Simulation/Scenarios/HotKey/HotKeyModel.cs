using Interview.Simulation.Formulas.Sharding;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.HotKey;

/// <summary>The load of shards under the settings of the scenario <c>hot-key</c>.</summary>
/// <param name="Law">The distribution of key popularity.</param>
/// <param name="Remedy">The mitigation for the hot key.</param>
/// <param name="Shards">The number of shards after the mitigation.</param>
/// <param name="Parts">The number of sub-keys for the hot key, or 1 if it isn't split.</param>
/// <param name="Absorbed">The share of its requests that reach no shard; from 0 to 1.</param>
/// <param name="Capacity">The share of all requests that a shard can serve.</param>
internal sealed record HotKeyModel(
    ZipfLaw Law, string Remedy, int Shards, int Parts, double Absorbed, double Capacity)
{
    /// <summary>The factor by which the <c>more-shards</c> mitigation multiplies the shard count.</summary>
    public const int MoreShards = 10;

    public const int Trials = 20_000;

    private const double Rounding = 1e-12;

    public static HotKeyModel Of(Settings settings)
    {
        var shards = settings.Whole(HotKeyScenario.Shards);
        var remedy = settings.Text(HotKeyScenario.Remedy);
        return new(
            new ZipfLaw(settings.Whole(HotKeyScenario.Keys), (double)settings.Number(HotKeyScenario.Exponent)),
            remedy,
            remedy == "more-shards" ? shards * MoreShards : shards,
            remedy == "salt" ? settings.Whole(HotKeyScenario.Parts) : 1,
            remedy is "local-cache" or "coalescing" ? (double)settings.Number(HotKeyScenario.Absorbed) : 0,
            (double)settings.Number(HotKeyScenario.Headroom) / shards);
    }

    /// <summary>The load on each shard.</summary>
    public ShardLoads Loads { get; } = new(Law, Shards, Parts, Absorbed);

    /// <summary>Whether no shard gets more than it can serve.</summary>
    public bool Holds => Loads.HottestShare.Value <= Capacity + Rounding;

    public Estimate Sample(ulong seed) => Loads.Sample(Trials, new Xoshiro256(seed));
}
