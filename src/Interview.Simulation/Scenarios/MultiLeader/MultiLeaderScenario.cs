using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.Replication;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.MultiLeader;

/// <summary>A scenario that shows how often writes in two active regions conflict, and which are lost.</summary>
public sealed class MultiLeaderScenario : IPlayableScenario
{
    internal const string Rate = "rate";
    internal const string Delay = "delay";
    internal const string Policy = "policy";

    private const int Trials = 20_000;

    /// <inheritdoc/>
    public string Id => "multi-leader";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "Active-active: two regions write the same key";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new DecimalNumber(
            Rate, "L, write rate", "How often each of the two regions writes the key, at random moments.", "writes/s",
            0.1m, 10, 1),
        new WholeNumber(Delay, "d, delay", "How long a write takes to reach the other region.", "ms", 10, 500, 100),
        new OneOf(
            Policy, "Policy",
            "How conflicts are handled: the write with the latest timestamp wins, every key has a home region that "
            + "takes all its writes, or concurrent values are merged.",
            ["lww", "home-region", "merge"]),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
        [new("no-silent-loss", "No acknowledged write disappears without a trace.")];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Give each key a home region",
            "One region orders all writes to the key, so none conflict. Writers in other regions wait for a round "
            + "trip, and can't write while the home region is unreachable.",
            "policy=home-region"),
        new(
            "Use a mergeable data type",
            "Concurrent writes are both kept and combined by a rule that gives every region the same value. Not all "
            + "data has such a rule, and the merged value may be one that no client wrote.",
            "policy=merge"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new("conflict-share", "Writes in conflict", "The share of writes with a conflicting write elsewhere.", ""),
        new("lost-share", "Writes lost", "The share of acknowledged writes that no read returns again.", ""),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("What share of the writes has a conflicting write in the other region?", "conflict-share", []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var (rate, delay) = ((double)settings.Number(Rate), settings.Whole(Delay));
        var (policy, random) = (settings.Text(Policy), new Xoshiro256(seed));
        var builder = new RunBuilder(this, settings, seed);
        var lost = policy == "lww" ? WriteConflict.LostShare(rate, delay).Value : 0;
        if (policy == "home-region")
        {
            builder.Fact("conflict-share", new DecimalValue(0, 4), new FormulaStep(
                "The home region puts all writes to the key in one order.", "0"));
        }
        else
        {
            var share = WriteConflict.Share(rate, delay);
            builder.Fact("conflict-share", new DecimalValue(share.Value, 4), share.Steps,
                WriteConflict.Sample(rate, delay, Trials, random.Split()));
        }

        if (policy == "lww")
        {
            builder.Fact("lost-share", new DecimalValue(lost, 4), WriteConflict.LostShare(rate, delay).Steps,
                WriteConflict.SampleLost(rate, delay, Trials, random.Split()));
        }
        else
        {
            builder.Fact("lost-share", new DecimalValue(0, 4), new FormulaStep(Why(policy), "0"));
        }

        return builder
            .Verdict("no-silent-loss", policy != "lww", Explain(policy, lost))
            .Build(MultiLeaderTrace.Build(policy, delay, random.Split()));
    }

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new TwoLeaderSystem(settings.Text(Policy)).ToModel();

    private static string Why(string policy) => policy == "merge"
        ? "Concurrent writes are combined, and none is discarded."
        : "Every write follows the one before it.";

    private static string Explain(string policy, double lost) => policy == "lww"
        ? $"{Figure.Percent(lost, 2)} of the writes are acknowledged and then discarded for a later timestamp that "
            + "their writers never saw."
        : Why(policy);
}
