using System.Collections.Immutable;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.Quorum;

/// <summary>A scenario that shows which read and write quorum sizes guarantee that a read sees a write.</summary>
internal sealed class QuorumScenario : IPlayableScenario
{
    internal const string Replicas = "n";
    internal const string WriteQuorum = "w";
    internal const string ReadQuorum = "r";
    internal const string Down = "down";
    internal const string Sloppy = "sloppy";
    internal const string HoldersDown = "holders-down";

    /// <inheritdoc/>
    public string Id => "quorum";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "Can a quorum read miss a write?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(Replicas, "N, replicas", "How many replicas hold the value.", "replicas", 1, 7, 3),
        new WholeNumber(
            WriteQuorum,
            "W, write quorum",
            "How many replicas must store a write before it is acknowledged.",
            "replicas",
            Min: 1, Max: 7, Default: 1, AtMost: Replicas),
        new WholeNumber(
            ReadQuorum,
            "R, read quorum",
            "How many replicas must respond to a read. The latest version wins.",
            "replicas",
            Min: 1, Max: 7, Default: 1, AtMost: Replicas),
        new WholeNumber(
            Down,
            "Replicas down",
            "How many replicas are unreachable, starting with the highest-numbered one.",
            "replicas",
            Min: 0, Max: 7, Default: 0, AtMost: Replicas),
        new Switch(
            Sloppy, "Sloppy quorum", "Nodes outside the N acknowledge a write on behalf of replicas that are down.",
            false),
        new WholeNumber(
            HoldersDown,
            "Down after the write",
            "How many replicas go down between storing the write and the read. The others are all up by then.",
            "replicas",
            Min: 0, Max: 7, Default: 0, AtMost: WriteQuorum),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("read-sees-write", "Every read that follows an acknowledged write sees it."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Raise W or R until W + R > N",
            "Every read quorum then overlaps every write quorum. In exchange, each operation waits for more "
            + "replicas, and tolerates fewer crashes. Read repair only spreads a write sooner; misses become rarer, "
            + "but are still possible.",
            "w=2&r=2"),
        new(
            "Use a strict quorum instead of a sloppy one",
            "Only the N replicas acknowledge, so the overlap is guaranteed again. You give up availability: a write "
            + "fails when fewer than W of them are reachable.",
            "sloppy=off",
            "w=2&r=2&down=2&sloppy=on"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts => QuorumFacts.Definitions;

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new(
            "Which operations still work while the given replicas are down?",
            QuorumFacts.Works.Name,
            ["both", "reads only", "writes only", "neither"]),
        new(
            "What's the minimum number of replicas that a read quorum shares with a write quorum?",
            QuorumFacts.Overlap.Name,
            []),
        new(
            "All replicas are up and a read asks R of them at random. What is the chance that it misses the write?",
            QuorumFacts.Miss.Name,
            []),
    ];

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new QuorumSteps(settings).ToModel();

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var placement = QuorumModel.Place(settings, seed);
        var result = new QuorumResult(placement, settings.IsOn(Sloppy), QuorumTrace.Build(placement));
        return new ScenarioRun(
            new RunId(Id, Version, settings.Query, seed, []),
            QuorumFacts.Compute(result, seed),
            [QuorumVerdict.Evaluate(Invariants[0], placement)],
            result.Trace)
        {
            Result = result,
        };
    }
}
