using System.Collections.Immutable;
using Interview.Simulation.Clusters;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.QuorumInversion;

/// <summary>
/// A scenario in which, during an unfinished quorum write, a later read can return an older value than an earlier read.
/// </summary>
internal sealed class QuorumInversionScenario : IPlayableScenario
{
    internal const string Replicas = "n";
    internal const string WriteQuorum = "w";
    internal const string ReadQuorum = "r";
    internal const string Progress = "progress";
    internal const string Readers = "readers";
    internal const string WriteBack = "write-back";
    internal const string RandomSets = "random-sets";
    internal const string SameSet = "same-set";
    internal const string Leader = "leader";

    private const string NoNewThenOld = "no-new-then-old";

    /// <inheritdoc/>
    public string Id => "quorum-inversion";

    /// <inheritdoc/>
    public int Version => 2;

    /// <inheritdoc/>
    public string Title => "Are quorum reads linearizable?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(Replicas, "N, replicas", "How many replicas hold the value.", "replicas", 3, 5, 3),
        new WholeNumber(
            WriteQuorum,
            "W, write quorum",
            "How many replicas must store a write before it is acknowledged.",
            "replicas",
            1, 5, 2, Replicas),
        new WholeNumber(
            ReadQuorum,
            "R, read quorum",
            "How many replicas must respond to a read. The latest version wins.",
            "replicas",
            1, 3, 2),
        new WholeNumber(
            Progress, "Write progress", "How many replicas have stored the write when the reads begin.", "replicas",
            1, 5, 1, Replicas),
        new OneOf(
            Readers, "Reader choice",
            "Which replicas the reads ask: each a random set, both the same random set, or both the leader, which "
            + "answers from committed writes.",
            [RandomSets, SameSet, Leader]),
        new Switch(
            WriteBack, "Write-back",
            "Before it returns, a read stores a new value on the replicas that it asked. The leader doesn't need it.",
            false),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new(NoNewThenOld, "Once a read has returned the new value, no later read returns the old one."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Write back before returning",
            "The first read stores the new value on its own R replicas before it returns it, so every later read "
            + "quorum sees it, as long as two read quorums always share a replica (2 R > N). A read that finds a new "
            + "value now takes a second round trip.",
            "write-back=on"),
        new(
            "Read from the leader",
            "It returns a write only once it's committed, and a committed write stays. The leader takes all the load, "
            + "and reads stop while there's no known leader. It also has to confirm that it's still the leader.",
            "readers=leader"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts => InversionFacts.Definitions;

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new(
            "The write has reached some of the replicas. How often is the first read new and the second one old?",
            InversionFacts.Inversion.Name,
            []),
        new(
            "A read has returned the new value. Can a read that begins later return the old one?",
            InversionFacts.Possible.Name,
            ["yes", "no"]),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new InversionModel(settings);
        var run = new RunBuilder(this, settings, seed)
            .Verdict(NoNewThenOld, model.Inverted.IsEmpty, Explain(model));
        InversionFacts.AddTo(run, model, seed);
        return run.Build(InversionTrace.Build(model, seed));
    }

    /// <inheritdoc/>
    /// <remarks>
    /// Reads query all eligible replicas and use the first R responses, while the write continues to the remaining
    /// replicas. One message may be lost. Searches skip losses, because a lost message is indistinguishable from one
    /// that's never delivered.
    /// </remarks>
    public IModel Model(Settings settings)
    {
        var model = new InversionModel(settings);
        var node = new InversionNode(model.OpenRules());
        var system = new ClusterSystem<InversionProcess, InversionMessage>(
            node,
            new ClusterOptions(node.Processes, Network.Unordered)
            {
                Faults = new FaultBudget(Drop: 1),
            });
        return new Model<ClusterState<InversionProcess, InversionMessage>, ClusterAction>(
            system,
            system,
            new Property<ClusterState<InversionProcess, InversionMessage>>(
                NoNewThenOld, PropertyKind.Never, state => IsNewThenOld(node, state))
            {
                Text = Invariants[0].Text,
            })
        {
            Needless = action => action.Kind == ClusterActionKind.Drop,
        };
    }

    private static bool IsNewThenOld(InversionNode node, ClusterState<InversionProcess, InversionMessage> state) =>
        state.Nodes[node.FirstReader] is { Stage: ReaderStage.Done, HasNew: true }
        && state.Nodes[node.SecondReader] is { Stage: ReaderStage.Done, HasNew: false };

    private static string Explain(InversionModel model)
    {
        var holding = model.Progress == 1 ? "1 replica has" : $"{model.Progress} replicas have";
        return $"{holding} the write: of {FormatPairs(model.Pairs.Length)}, {model.Inverted.Length} "
            + $"{(model.Inverted.Length == 1 ? "reads" : "read")} the new value and then the old.";
    }

    private static string FormatPairs(int pairs) =>
        pairs == 1 ? "1 pair of read quorums" : $"{pairs} pairs of read quorums";
}
