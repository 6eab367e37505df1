using System.Collections.Immutable;
using Interview.Simulation.Clusters.Protocols.Raft;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.RaftFigure8;

/// <summary>
/// A scenario that shows why a Raft leader must not commit earlier terms' entries by counting replicas.
/// </summary>
/// <remarks>Runs figure 8 of the Raft paper, from (b) on, using <see cref="RaftNode"/>.</remarks>
internal sealed class RaftFigure8Scenario : IPlayableScenario
{
    internal const string Rule = "rule";
    internal const string AnyTerm = "any-term";
    internal const string CurrentTerm = "current-term";
    internal const string NewEntryReaches = "reach";
    internal const string CrashPoint = "crash";
    internal const string AfterCopy = "after-copy";
    internal const string BeforeCopy = "before-copy";
    internal const string Command = "command";
    internal const string Returns = "returns";

    /// <inheritdoc/>
    public string Id => "raft-figure8";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "Is an entry on a majority committed?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Rule, "A leader counts", "Which terms' entries a leader commits once they're on a majority.",
            [AnyTerm, CurrentTerm]),
        new Switch(
            NewEntryReaches, "The new entry reaches a majority",
            "S1's term 4 entry reaches S2 and S3 before S1 crashes. Otherwise, it stays on S1.", false),
        new OneOf(
            CrashPoint, "S1 crashes",
            "Before or after it copies the term 2 entry to S3. If a new entry reaches S3, so does the old one.",
            [AfterCopy, BeforeCopy]),
        new Switch(
            Command, "S1 gets a command",
            "S1 appends an entry in term 4. It always does if that entry reaches a majority.", true),
        new Switch(
            Returns, "S1 comes back", "S1 restarts after the election, and a new leader replaces every copy.", false),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("committed-stays", "An entry that a leader has committed is never overwritten."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Count only entries from the current term",
            "A majority with an entry from the leader's own term won't elect a candidate whose log ends in an older "
            + "term, so the entry and all before it survive. An older entry on a majority does not keep such a "
            + "candidate out. Old entries now have to wait for a new one before they commit.",
            "rule=current-term"),
        new(
            "Start each term with a no-op entry",
            "The no-op is from the leader's own term, so the old entries are committed as soon as it is on a "
            + "majority, without waiting for a client. It complements the rule above rather than replacing it. It "
            + "costs one entry per term."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts => RaftFigure8Facts.Definitions;

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("S1 has crashed and S5 starts an election. Can S5 win?", RaftFigure8Facts.CanWin.Name, ["yes", "no"]),
        new("How many votes does S5 get, including its own?", RaftFigure8Facts.Votes.Name, []),
        new(
            "Does S1 commit the term 2 entry before it crashes?",
            RaftFigure8Facts.Committed.Name,
            ["yes", "no"]),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var story = RaftFigure8Story.Run(settings);
        var run = new RunBuilder(this, settings, seed);
        RaftFigure8Facts.AddFacts(story, run);
        run.Verdict("committed-stays", story.CommittedStays, story.Why);
        return run.Build(story.Trace);
    }

    /// <inheritdoc/>
    /// <remarks>
    /// Bounded to one command, one crash of S1, and one more term, so that every run ends. A request and its response
    /// are one step.
    /// </remarks>
    public IModel Model(Settings settings) => new Figure8System(settings).ToModel();
}
