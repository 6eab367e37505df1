using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.Hashing;

namespace Interview.Simulation.Scenarios.Ring;

/// <summary>A scenario that compares how many keys six hashing schemes move when a node joins or leaves.</summary>
public sealed class RingScenario : IScenario
{
    internal const string Scheme = "scheme";
    internal const string Nodes = "n";
    internal const string Change = "change";
    internal const string Points = "v";
    internal const string Leaving = "leaving";
    internal const string Key = "key";

    /// <summary>How many of the sample keys a picture shows.</summary>
    public const int KeysShown = 24;

    /// <inheritdoc/>
    public string Id => "ring";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "You resize a cluster. How many keys move?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Scheme, "Scheme",
            "How a key finds its node: hash modulo N, the next point on a hash ring, one of 16,384 fixed slots, jump "
            + "hashing, rendezvous hashing, or a Maglev table.",
            ["mod", "ring", "slots", "jump", "rendezvous", "maglev"]),
        new WholeNumber(Nodes, "N, nodes before", "How many nodes there are before the change.", "nodes", 3, 100, 4),
        new OneOf(
            Change, "Change", "Whether one node is added, one is removed, or nothing changes.",
            ["add", "remove", "none"]),
        new WholeNumber(
            Points, "v, points per node", "How many points each node has on the ring; only the ring uses them.",
            "points", 1, 200, 1),
        new WholeNumber(
            Leaving, "Node that leaves",
            "Which node is removed, counted from 1. With 0, and always with jump hashing, it's the last.",
            "", 0, 100, 0, Nodes),
        new WholeNumber(
            Key, "Key to follow", "The sample key that the picture highlights. It changes no result.",
            "", 0, KeysShown - 1, 3),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("only-needed", "Keys only move to the added node or from the removed node."),
        new("balanced", "Before and after the change, no node has more than 1.5 times its fair share of the keys."),
        new("resizes-well", "At most 2% of the keys move needlessly, and the load is balanced."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Use a ring with about 100 points per node",
            "A new node takes only the keys just before its own points, a little from every other node. You need a "
            + "sorted table of all points, and the shares still differ by about 10%.",
            "scheme=ring&v=100"),
        new(
            "Use many fixed slots",
            "A key never changes its slot; whole slots are handed to the new node, one from the fullest each time. The "
            + "cluster has to maintain and distribute the slot table, and the number of slots is fixed.",
            "scheme=slots"),
        new(
            "Give each node more points",
            "A node's share is the sum of many arcs instead of one, so shares even out, and a change involves every "
            + "node a little. There are more points to store and search.",
            "v=100",
            "scheme=ring&v=1"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts => RingFacts.Definitions;

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("What share of all keys is expected to move to another node?", RingFacts.Moved.Name, []),
        new("Do keys move between two nodes that both stay?", RingFacts.Reshuffles.Name, ["yes", "no"]),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var placement = RingPlacement.Of(settings);
        var movement = placement.Movement();
        var builder = new RunBuilder(this, settings, seed);
        RingFacts.AddFacts(builder, placement, movement, seed);
        var (nodeDescription, load) = RingFacts.Fullest(placement);
        var isBalanced = load <= RingFacts.MaxLoad;
        var movementReason = ExplainMovement(movement);
        var balanceReason = RingFacts.Balance(nodeDescription, load);
        return builder
            .Verdict("only-needed", movement.Needless == 0, movementReason)
            .Verdict("balanced", isBalanced, balanceReason)
            .Verdict(
                "resizes-well",
                movement.Needless <= RingFacts.MaxNeedless && isBalanced,
                isBalanced ? movementReason : balanceReason)
            .Build(RingTrace.Build(placement, movement, seed));
    }

    private static string ExplainMovement(KeyMovement movement)
    {
        if (movement.Moved == 0)
        {
            return "No sample key moves.";
        }

        if (movement.Needless == 0)
        {
            return $"All {ProseNumber.Of(movement.Moved)} sample keys that move go to the added node or leave the "
                + "removed one.";
        }

        return $"{ProseNumber.Of(movement.Needless)} of {ProseNumber.Of(movement.Keys)} sample keys move between nodes "
            + "that didn't change.";
    }
}
