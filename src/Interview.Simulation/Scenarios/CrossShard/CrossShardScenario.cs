using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Operations = Interview.Simulation.Formulas.Sharding.CrossShard;
using Tail = Interview.Simulation.Formulas.Tails.FanOut;

namespace Interview.Simulation.Scenarios.CrossShard;

/// <summary>A scenario that shows how cross-shard operations affect capacity, tail latency, and atomicity.</summary>
internal sealed class CrossShardScenario : IPlayableScenario
{
    internal const string Shards = "shards";
    internal const string Share = "f";
    internal const string Slow = "p";
    internal const string Width = "width";
    internal const string TwoPhase = "two-phase-commit";

    private const int Trials = 20_000;

    /// <inheritdoc/>
    public string Id => "cross-shard";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "A shard crashes in the middle of a transfer";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(
            Shards, "N, shards", "How many shards there are, each with the same capacity.", "shards", 1, 20, 10),
        new DecimalNumber(
            Share, "f, cross-shard share", "The share of transactions that take a full slot on each of two shards.", "",
            0, 1, 0.3m),
        new DecimalNumber(
            Slow, "p, slow shard", "The chance that a shard answers a query slowly, independently of the others.", "",
            0, 0.5m, 0.01m),
        new WholeNumber(
            Width, "Scatter width", "How many shards or partitions a query waits for.", "shards", 1, 100, 10),
        new Switch(
            TwoPhase, "Two-phase commit",
            "The two shards of a transaction prepare, and then both commit or both abort.", false),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
        [new("atomic", "A cross-shard transaction commits on both shards or on neither.")];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Use two-phase commit",
            "No shard commits before both have promised that they can. It takes an extra round trip with locks "
            + "held, and if the coordinator fails, the shards wait in doubt. It doesn't recover the lost capacity.",
            "two-phase-commit=on"),
        new(
            "Choose a shard key that keeps transactions on one shard",
            "With f = 0 every transaction is local, so one shard's own commit makes it atomic and all N shards' "
            + "capacity counts. Some other access pattern now crosses shards instead.",
            "f=0"),
        new(
            "Serve wide queries from a view that is built asynchronously",
            "A query then asks one place instead of waiting for the slowest of many. The view lags behind the shards, "
            + "though."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new("capacity", "Capacity", "The throughput of all shards, as a multiple of one shard's.", "times"),
        new("slots", "Slots per transaction", "How many slots a transaction takes, on average.", "slots"),
        new("efficiency", "Scaling efficiency", "The capacity divided by the number of shards.", ""),
        new("scatter-slow", "Slow queries", "The share of queries that wait for at least one slow shard.", ""),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("What's the total throughput, as a multiple of one shard's?", "capacity", []),
        new("What share of the queries waits for at least one slow shard?", "scatter-slow", []),
    ];

    /// <inheritdoc/>
    public IModel Model(Settings settings)
    {
        var crosses = settings.Whole(Shards) > 1 && settings.Number(Share) > 0;
        return new TransferSystem(shards: crosses ? 2 : 1, settings.IsOn(TwoPhase)).ToModel();
    }

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var shards = settings.Whole(Shards);
        var width = settings.Whole(Width);
        var share = (double)settings.Number(Share);
        var slow = (double)settings.Number(Slow);
        var capacity = Operations.Capacity(shards, share);
        var query = new Tail(slow, width);
        var efficiency = capacity.Value / shards;
        var crosses = shards > 1 && share > 0;
        var twoPhase = settings.IsOn(TwoPhase);
        return new RunBuilder(this, settings, seed)
            .Fact("capacity", new DecimalValue(capacity.Value, 2), capacity.Steps)
            .Fact("slots", new DecimalValue(1 / efficiency, 2), capacity.Steps[0])
            .Fact("efficiency", new DecimalValue(efficiency, 4), new FormulaStep(
                "The actual capacity divided by N times one shard's capacity.",
                $"{Figure.Format(capacity.Value, 4)} / {shards} = {Figure.Percent(efficiency, 2)}"))
            .Fact("scatter-slow", new DecimalValue(query.SlowRequest.Value, 4), query.SlowRequest.Steps,
                query.Sample(Trials, new Xoshiro256(seed)))
            .Verdict("atomic", !crosses || twoPhase, Explain(settings, crosses, twoPhase))
            .Build(CrossShardTrace.Build(crosses, twoPhase));
    }

    private static string Explain(Settings settings, bool crosses, bool twoPhase)
    {
        if (!crosses)
        {
            return settings.Whole(Shards) == 1
                ? "With 1 shard every transaction commits in one place."
                : "With f = 0 every transaction commits on one shard.";
        }

        var share = Figure.Percent((double)settings.Number(Share), 2);
        if (twoPhase)
        {
            return $"{share} of the transactions span two shards, and both decide together.";
        }

        return $"{share} of the transactions span two shards, which commit one after the other: a crash between the "
            + "two leaves a transaction half done.";
    }
}
