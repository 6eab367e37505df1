using Interview.Simulation.Formulas.Sharding;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.HotKey;

/// <summary>The load of shards under the settings of the scenario <c>hot-key</c>.</summary>
/// <param name="Law">The distribution of key popularity.</param>
/// <param name="Remedy">The mitigation for the hot key.</param>
/// <param name="HotKeys">How many of the most popular keys the mitigation covers.</param>
/// <param name="Shards">The number of shards after the mitigation.</param>
/// <param name="Parts">The number of sub-keys or copies of a hot key, or 1 if it isn't split.</param>
/// <param name="Absorbed">The share of its requests that reach no shard; from 0 to 1.</param>
/// <param name="Capacity">The share of all requests that a shard can serve.</param>
public sealed record HotKeyModel(
    ZipfLaw Law, string Remedy, int HotKeys, int Shards, int Parts, double Absorbed, double Capacity)
{
    /// <summary>The factor by which the <c>more-shards</c> mitigation multiplies the shard count.</summary>
    internal const int MoreShards = 10;

    internal const int Trials = 20_000;

    private const double Tolerance = 1e-12;

    private static readonly LastValueCache<(int Keys, double Exponent), ZipfLaw> Laws = new();

    /// <summary>The share of requests that don't have the shard key, and go to every shard; from 0 to 1.</summary>
    public double Scattered { get; init; }

    public static HotKeyModel Of(Settings settings)
    {
        var shards = settings.Whole(HotKeyScenario.Shards);
        var remedy = settings.Text(HotKeyScenario.Remedy);
        var hotKeys = settings.Whole(HotKeyScenario.HotKeys);
        var sizedFor = settings.Whole(HotKeyScenario.SizedFor);
        var keys = settings.Whole(HotKeyScenario.Keys);
        var exponent = (double)settings.Number(HotKeyScenario.Exponent);
        var shardsAfterRemedy = remedy switch
        {
            "more-shards" => shards * MoreShards,
            "dedicated" => shards + hotKeys,
            _ => shards,
        };
        var parts = remedy is "salt" or "replicate" ? settings.Whole(HotKeyScenario.Parts) : 1;
        var absorbed = remedy is "local-cache" or "coalescing" ? (double)settings.Number(HotKeyScenario.Absorbed) : 0;
        var sizedForShards = sizedFor > 0 ? sizedFor : shards;
        var capacity = (double)settings.Number(HotKeyScenario.Headroom) / sizedForShards;
        var law = Laws.GetOrCreate((keys, exponent), () => new ZipfLaw(keys, exponent));
        return new(law, remedy, hotKeys, shardsAfterRemedy, parts, absorbed, capacity)
        {
            Scattered = (double)settings.Number(HotKeyScenario.Scatter),
        };
    }

    /// <summary>The load on each shard.</summary>
    public ShardLoads Loads => field ??= new(this);

    /// <summary>Whether no shard gets more than it can serve.</summary>
    public bool Holds => Loads.HottestShare.Value <= Capacity + Tolerance;

    internal Estimate Sample(ulong seed) => new(() => Loads.Sample(Trials, new Xoshiro256(seed)));
}
