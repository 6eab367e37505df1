using System.Collections.Immutable;
using Interview.Simulation.Formulas;

namespace Interview.Simulation.Scenarios.HotKey;

/// <summary>A scenario that shows how one popular key overloads its shard, and which mitigations help.</summary>
internal sealed class HotKeyScenario : IScenario
{
    internal const string Keys = "keys";
    internal const string Exponent = "exponent";
    internal const string Shards = "shards";
    internal const string Remedy = "remedy";
    internal const string Parts = "k";
    internal const string Absorbed = "absorbed";
    internal const string Headroom = "headroom";
    internal const string HotKeys = "hot-keys";
    internal const string SizedFor = "sized-for";
    internal const string Scatter = "scatter";

    /// <inheritdoc/>
    public string Id => "hot-key";

    /// <inheritdoc/>
    public int Version => 2;

    /// <inheritdoc/>
    public string Title => "The keys are spread evenly. Is the load?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(Keys, "Keys", "How many different keys are requested.", "keys", 100, 1_000_000, 1000),
        new DecimalNumber(
            Exponent, "Zipf exponent",
            "How uneven requests are: the i-th most popular key gets a share in proportion to 1 / i^s.", "",
            0, 1.5m, 1),
        new WholeNumber(Shards, "Shards", "How many shards the keys are hashed across.", "shards", 1, 1000, 100),
        new OneOf(
            Remedy, "Remedy",
            "The mitigation: none, ten times the shards, salting the hot key, a cache in front of the shards, "
            + "request coalescing, read-only copies, an extra shard for the key alone, or consistent hashing.",
            ["none", "more-shards", "salt", "local-cache", "coalescing", "replicate", "dedicated", "ring"]),
        new WholeNumber(
            Parts, "k, sub-keys",
            "How many sub-keys or copies a hot key has. Each goes to a different shard, least busy first.",
            "sub-keys", 2, 100, 10),
        new DecimalNumber(
            Absorbed, "Share absorbed",
            "The share of the hot key's requests that caching or coalescing handles before they reach a shard.", "",
            0, 1, 0.9m),
        new DecimalNumber(
            Headroom, "Shard capacity",
            "How much a shard can serve, as a multiple of its fair share: 1/S of all requests, where S is the "
            + "shard count that it's sized for.",
            "fair shares", 1, 20, 3),
        new WholeNumber(HotKeys, "Hot keys", "How many of the most popular keys the remedy covers.", "keys", 1, 100, 1),
        new WholeNumber(
            SizedFor, "Sized for",
            "The shard count that sets a shard's capacity. With 0, it's the configured count, so fewer shards are "
            + "bigger ones.",
            "shards", 0, 1000, 0),
        new DecimalNumber(
            Scatter, "Requests without the key",
            "The share of requests that don't include the shard key, and so go to every shard.", "", 0, 1, 0),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
        [new("within-capacity", "No shard gets more requests than it can serve.")];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Salt the hot key",
            "Its writes go to k sub-keys on k shards, each with 1/k of the load; more shards alone never bring the "
            + "hottest below the hot key's own share. Now a read has to gather all sub-keys, and the service has to "
            + "know which keys are hot. The second most popular key is the next bottleneck.",
            "remedy=salt",
            "headroom=10&sized-for=100"),
        new(
            "Keep the hot key in a cache near the clients",
            "Most reads of it never reach its shard. Readers see a value as old as the cache allows, and it does "
            + "nothing for writes.",
            "remedy=local-cache",
            "headroom=10&sized-for=100"),
        new(
            "Coalesce identical in-flight requests",
            "While one request for the key is in flight, the others wait for its answer. One slow or failed request "
            + "delays all that wait for it, and writes don't benefit.",
            "remedy=coalescing",
            "headroom=10&sized-for=100"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new("top-share", "Hot key's share", "Of the requests with a key, the share for the most popular one.", ""),
        new("fair-share", "Fair share", "What each shard would get if the load were even.", ""),
        new(
            "hottest-share",
            "Hottest shard's share",
            "The share of all requests that the hottest shard gets.",
            ""),
        new(
            "times-fair",
            "Hottest vs. fair share",
            "The hottest shard's load, as a multiple of its fair share.",
            "times"),
        new("capacity", "Shard capacity", "The share of all requests that one shard can serve.", ""),
        new("gathers", "Sub-keys to read", "How many sub-keys a read of the hot key must gather.", "sub-keys"),
        new("shards-asked", "Shards per request", "How many shards a request reaches, on average.", "shards"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("What share of all requests does the hottest shard get?", "hottest-share", []),
        new("What share of all requests asks for the most popular key?", "top-share", []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = HotKeyModel.Of(settings);
        var top = model.Law.Share(rank: 1);
        var hottest = model.Loads.HottestShare;
        var fair = 1.0 / model.Shards;
        var sizedFor = settings.Text(settings.Whole(SizedFor) > 0 ? SizedFor : Shards);
        var gathers = model.Remedy == "salt" ? model.Parts : 1;
        return new RunBuilder(this, settings, seed)
            .Fact("top-share", new DecimalValue(top.Value, 4), top.Steps)
            .Fact("fair-share", new FractionValue(Fraction.Of(1, model.Shards)),
                new FormulaStep("An even split across all shards.", $"1 / {model.Shards} = {Figure.Percent(fair, 4)}"))
            .Fact("hottest-share", new DecimalValue(hottest.Value, 4), hottest.Steps, model.Sample(seed))
            .Fact("times-fair", new DecimalValue(hottest.Value * model.Shards, 2), new FormulaStep(
                "The hottest shard's share divided by the fair share.",
                $"{Figure.Percent(hottest.Value, 4)} / {Figure.Percent(fair, 4)} = "
                + Figure.Format(hottest.Value * model.Shards, 2)))
            .Fact("capacity", new DecimalValue(model.Capacity, 4), new FormulaStep(
                "Each shard's capacity, based on the shard count that it's sized for.",
                $"{settings.Text(Headroom)} / {sizedFor} = {Figure.Percent(model.Capacity, 4)}"))
            .Fact("gathers", new WholeValue(gathers), new FormulaStep(
                "The number of sub-keys for the hot key.", $"{gathers}"))
            .Fact("shards-asked", new DecimalValue(model.Loads.ShardsPerRequest, 2), new FormulaStep(
                "The sum of all shards' shares of the requests.", Figure.Format(model.Loads.ShardsPerRequest, 2)))
            .Verdict("within-capacity", model.Holds, Explain(model))
            .Build(HotKeyTrace.Build(model, seed));
    }

    internal static string Explain(HotKeyModel model)
    {
        var load = $"The hottest shard gets {ProseNumber.Percent(model.Loads.HottestShare.Value, 2)} of all requests "
            + $"and can serve {ProseNumber.Percent(model.Capacity, 2)}";
        return model.Holds ? $"{load}." : $"{load}: it's overloaded.";
    }
}
