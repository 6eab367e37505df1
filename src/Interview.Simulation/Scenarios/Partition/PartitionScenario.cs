using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.Partition;

/// <summary>
/// A scenario that shows a replicated store's consistency and availability during a network partition.
/// </summary>
public sealed class PartitionScenario : IPlayableScenario
{
    internal const string Nodes = "n";
    internal const string SideA = "a";
    internal const string SideB = "b";
    internal const string Policy = "policy";
    public const string AcceptEverywhere = "accept";
    public const string MajorityOnly = "majority";
    public const string LocalReads = "local-reads";
    public const string OldLeader = "old-leader";
    internal const string Keys = "keys";
    internal const string Duration = "duration";
    internal const string Witness = "witness";

    /// <inheritdoc/>
    public string Id => "partition";

    /// <inheritdoc/>
    public int Version => 2;

    /// <inheritdoc/>
    public string Title => "The network splits. Do both sides keep working?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(
            Nodes, "Nodes", "How many nodes hold the data; each serves one client that can reach only it.", "nodes",
            2, 7, 5),
        new WholeNumber(
            SideA, "Side A", "How many nodes are on side A, starting with the first.", "nodes", 1, 7, 3, Nodes),
        new WholeNumber(
            SideB,
            "Side B",
            "How many of the next nodes are on side B. Any remaining nodes form a third side.",
            "nodes",
            0, 7, 2, Nodes),
        new OneOf(
            Policy,
            "Policy",
            "Who answers: every side; only a side with more than half of the votes; that side, while the others still "
            + "answer reads; or that side and the last one, which has the old leader.",
            [AcceptEverywhere, MajorityOnly, LocalReads, OldLeader]),
        new WholeNumber(
            Keys,
            "Keys",
            "How many keys the clients' writes are spread across. With 1, they all write the same key.",
            "keys",
            1, 7, 1, Nodes),
        new WholeNumber(Duration, "Duration", "How long the split lasts.", "seconds", 1, 60, 10),
        new Switch(
            Witness, "Witness", "An extra voter with no data or clients, at a third site that can only reach side A.",
            false),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new(
            "one-truth",
            "No key gets different acknowledged values on two sides, and no fresh read misses an acknowledged write."),
        new("progress", "At least one side keeps serving requests."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Answer only on a side with a majority",
            "Two majorities of the same nodes always overlap, so there cannot be two such sides. Clients on any "
            + "other side get no answer, not even to reads, until the partition heals.",
            "policy=majority"),
        new(
            "Put a tie-breaking vote on a third site",
            "An even split has no majority on any side; one more vote, which needs no data, gives one side more than "
            + "half. You need a third site, with a link that fails independently of the others.",
            "witness=on",
            "n=4&a=2&b=2&policy=majority"),
        new(
            "Decide per operation",
            "Accept mergeable writes, such as adding to a cart, on every side. Require a majority for the rest, "
            + "such as booking the last seat. You have to think through every operation, and write the code that "
            + "merges."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts => PartitionFacts.Definitions;

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new(
            "Which sides can acknowledge a write while the network is split?",
            PartitionFacts.Writers.Name,
            [.. PartitionFacts.WriterWords]),
        new("What share of the clients is served during the split?", PartitionFacts.Served.Name, []),
        new("How many keys end with acknowledged writes on more than one side?", PartitionFacts.Conflicts.Name, []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = PartitionModel.Of(settings);
        var run = new RunBuilder(this, settings, seed);
        PartitionFacts.AddFacts(model, run);
        run.Verdict("one-truth", model.IsConsistent, model.WhyOneTruth);
        run.Verdict("progress", model.Progresses, model.WhyProgress);
        return run.Build(PartitionTrace.Build(model));
    }

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new PartitionSystem(PartitionModel.Of(settings)).ToModel();
}
