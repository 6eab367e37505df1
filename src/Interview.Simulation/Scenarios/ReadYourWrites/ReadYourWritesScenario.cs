using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.ReadYourWrites;

/// <summary>A scenario in which a client writes to the leader and then reads from lagging replicas.</summary>
internal sealed class ReadYourWritesScenario : IPlayableScenario
{
    internal const string Lag = "lag";
    internal const string Strategy = "strategy";
    internal const string Window = "window";
    internal const string Replicas = "replicas";

    internal const string AnyReplica = "any-replica";
    internal const string LeaderWindow = "leader-window";
    internal const string StickyReplica = "sticky-replica";
    internal const string PositionToken = "position-token";
    internal const string LeaderAlways = "leader-always";
    internal const string SemiSync = "semi-sync";

    internal const string OwnWriteSeen = "own-write-seen";

    /// <inheritdoc/>
    public string Id => "read-your-writes";

    /// <inheritdoc/>
    public int Version => 2;

    /// <inheritdoc/>
    public string Title => "You save your profile and reload. Do you see the change?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(
            Lag, "Replication lag", "How long a write takes to get from the leader to the replicas.",
            "seconds", 0, 60, 12),
        new OneOf(
            Strategy,
            "Where reads go",
            "How reads are routed: any replica; the leader for a while after a write; always the same replica; a "
            + "replica that has reached the write's log position, otherwise the leader; always the leader; any "
            + "replica, after one has received the write, though it may not have applied it.",
            [AnyReplica, LeaderWindow, StickyReplica, PositionToken, LeaderAlways, SemiSync]),
        new WholeNumber(
            Window, "Window", "How long reads go to the leader after a write, if you choose that strategy.",
            "seconds", 0, 60, 10),
        new WholeNumber(Replicas, "Replicas", "How many replicas answer reads.", "replicas", 2, 5, 2),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
        [new(OwnWriteSeen, "Every read that a client makes after its own write shows that write.")];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Carry the write's log position",
            "The client keeps the log position that the leader gave to its write; a replica that has not reached it "
            + "waits or forwards the read. It works for any lag. But the token has to travel with the user, even to "
            + "another device, and reads soon after a write are slow or go to the leader.",
            $"{Strategy}={PositionToken}"),
        new(
            "Read from the leader",
            "The leader has the write before it acknowledges it. Replicas can't take these reads off the leader "
            + "anymore, and the reads fail while it's down.",
            $"{Strategy}={LeaderAlways}"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts => ReadYourWritesFacts.Definitions;

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new(
            "A client writes at second 0 and reads once a second, at seconds 0 to 29. How many of its reads miss its "
            + "own write?",
            ReadYourWritesFacts.StaleReads.Name,
            []),
        new(
            "At which second is the first read that misses the write? Answer \"none\" if no read does.",
            ReadYourWritesFacts.FirstStale.Name,
            []),
        new("How many of the 30 reads does the leader answer?", ReadYourWritesFacts.LeaderReads.Name, []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new ReadYourWritesModel(settings);
        var run = new RunBuilder(this, settings, seed);
        ReadYourWritesFacts.AddFacts(run, model, seed);
        return run
            .Verdict(OwnWriteSeen, model.Verdict.Holds, Explain(model))
            .Build(ReadYourWritesTrace.Build(model, seed));
    }

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new ReplicaReadSystem(new ReadYourWritesModel(settings)).ToModel();

    private static string Explain(ReadYourWritesModel model) => model.StaleReads switch
    {
        [] => $"All {ReadYourWritesModel.Reads} reads show the write, although the replicas lag {model.Lag} s.",
        [var only] => $"1 of {ReadYourWritesModel.Reads} reads misses the write: the one at second {only}.",
        [var first, .., var last] => $"{model.StaleReads.Length} of {ReadYourWritesModel.Reads} reads miss the write: "
            + $"those at seconds {first} to {last}, before the replicas have it at second {model.Lag}.",
    };
}
