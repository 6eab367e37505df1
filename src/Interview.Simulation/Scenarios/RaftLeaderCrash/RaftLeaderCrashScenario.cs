using System.Collections.Immutable;
using Interview.Simulation.Clusters.Protocols.Raft;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.RaftLeaderCrash;

/// <summary>A scenario that shows what happens to a partly replicated command when the Raft leader crashes.</summary>
/// <remarks>Every possible next leader is tried with the code of <see cref="RaftNode"/>.</remarks>
internal sealed class RaftLeaderCrashScenario : IPlayableScenario
{
    internal const string Copies = "copies";
    internal const string Acknowledged = "acknowledged";
    internal const string Serial = "serial";

    /// <inheritdoc/>
    public string Id => "raft-leader-crash";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "The Raft leader crashes. Is it safe to retry?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(
            Copies,
            "Copies",
            "How many of the five servers, starting with the leader S1, have stored the command.",
            "servers",
            1, 5, 2),
        new Switch(
            Acknowledged, "Acknowledged",
            "The client got a response before the crash. That requires at least three copies.", false),
        new Switch(
            Serial, "Serial numbers",
            "Commands carry a serial number, so servers can detect duplicates. The client retries any "
            + "unacknowledged command.",
            false),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("acknowledged-survives", "Every possible next leader has the acknowledged command."),
        new("runs-once", "The command runs once, even if the client retries."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Give each command a serial number",
            "The servers remember the last serial number applied for each client and its result, as part of the "
            + "replicated state, so a retry gets the original response. The servers have to keep a session for each "
            + "client, and eventually expire it.",
            "serial=on"),
        new(
            "Acknowledge only what is committed",
            "By then, a majority has stored it, and every later leader needs a vote from that majority. All runs "
            + "here do so. Each answer waits for a round trip to a majority."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts => RaftLeaderCrashFacts.Definitions;

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new(
            "S1 has crashed and stays down. Is the command in the next leader's log?",
            RaftLeaderCrashFacts.Fate.Name,
            [.. RaftLeaderCrashFacts.Fates]),
        new("How many of S2 to S5 can become the next leader?", RaftLeaderCrashFacts.LeaderCount.Name, []),
        new("At most how many times does the command run?", RaftLeaderCrashFacts.Runs.Name, []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = RaftLeaderCrashModel.Of(settings);
        var run = new RunBuilder(this, settings, seed);
        RaftLeaderCrashFacts.AddFacts(model, run);
        run.Verdict("acknowledged-survives", model.AcknowledgedSurvives, model.WhySurvives);
        run.Verdict("runs-once", model.MaxRuns <= 1, model.WhyOnce);
        var shown = model.Shown;
        return run.Build(shown.Trace);
    }

    /// <inheritdoc/>
    /// <remarks>
    /// Bounded to one command, one crash of S1, and one more term, so that every run ends. A request and its response
    /// are one step.
    /// </remarks>
    public IModel Model(Settings settings) => new LeaderCrashSystem(settings).ToModel();
}
