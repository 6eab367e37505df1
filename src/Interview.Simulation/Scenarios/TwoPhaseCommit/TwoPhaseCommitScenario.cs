using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.TwoPhaseCommit;

/// <summary>A scenario in which a two-phase commit coordinator crashes and leaves participants blocked.</summary>
public sealed class TwoPhaseCommitScenario : IPlayableScenario
{
    internal const string Participants = "n";
    public const string Crash = "crash";
    public const string Peers = "peers";
    public const string Replicated = "replicated";
    public const string NoVoter = "no";
    internal const string OnTimeout = "on-timeout";
    public const string NoCrash = "none";

    // The points at which the coordinator can crash.
    public const string BeforeVotes = "p0";
    public const string AfterFirstVote = "p1";
    public const string AfterLastVote = "p2";
    public const string AfterLogging = "p3";
    public const string AfterTellingOne = "p4";
    public const string AfterTellingAll = "p5";

    /// <inheritdoc/>
    public string Id => "two-phase-commit";

    /// <inheritdoc/>
    public int Version => 3;

    /// <inheritdoc/>
    public string Title => "The coordinator crashes mid-commit. Who decides?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(
            Participants, "Participants", "How many databases participate.", "participants", 2, 5, 2),
        new OneOf(
            Crash, "Coordinator crash",
            "It logs its decision after the last vote, and before it tells any participant. It's back 5 s later.",
            [AfterLogging, BeforeVotes, AfterFirstVote, AfterLastVote, AfterTellingOne, AfterTellingAll, NoCrash]),
        new Switch(
            Peers, "Peers may talk", "A participant in doubt also asks the other participants.", false),
        new Switch(
            Replicated, "Replicated coordinator",
            "Three coordinators agree on the decision by a majority, and another takes over after a crash.", false),
        new WholeNumber(
            NoVoter, "Votes no",
            "The participant that votes no, counted from 1, or 0 for none. After a no, no one else is asked.",
            "", 0, 5, 0, Participants),
        new OneOf(
            OnTimeout, "After a yes and a timeout",
            "What a participant in doubt does if it hears no decision. If it may ask its peers, it does that first.",
            ["wait", "abort", "commit"]),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("atomic", "All participants commit or all abort, as the coordinator decides."),
        new("nobody-waits", "No participant waits, with its locks held, for the crashed coordinator to come back."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Replicate the coordinator's log",
            "The decision is final once a majority has logged it, so another coordinator finds it, or finds that "
            + "none was made and aborts. You run three coordinators, pay an extra round trip, and still have to wait "
            + "for a failover.",
            $"{Replicated}={Switch.On}"),
        new(
            "Let the participants ask each other",
            "A participant that knows the decision can share it, and one that has not voted can abort. It does not "
            + "help if all have voted and none knows the decision. Each participant also has to know the others.",
            $"{Peers}={Switch.On}",
            $"{Crash}={AfterTellingOne}"),
        new(
            "Three-phase commit",
            "A pre-commit round tells all participants that all have voted yes, so that survivors can decide "
            + "alone. That's only safe if messages arrive on time and silence means a crash. In a partition, the "
            + "side that got the pre-commit commits, and the other side aborts."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(
            "in-doubt", "In doubt",
            "How many participants have voted yes and do not know the decision until the coordinator is back.",
            "participants"),
        new("outcome", "Outcome", "What the coordinator decides.", string.Empty),
        new(
            "voted", "Votes at the crash", "How many participants have voted yes when the coordinator crashes.",
            "participants"),
        new(
            "blocked", "Longest time in doubt", "How long after the crash a participant is in doubt, with locks held.",
            "milliseconds"),
        new(
            "three-phase", "Three-phase commit, same crash",
            "What the participants of a three-phase commit decide without waiting for the coordinator.", string.Empty),
        new(
            "three-phase-cut", "Three-phase commit, partition instead",
            "What they decide if no process crashes, but the coordinator and the first participant are cut off from "
            + "the others at that point.",
            string.Empty),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many participants are in doubt until the coordinator is back?", "in-doubt", []),
        new("How does the transaction end?", "outcome", ["commit", "abort"]),
        new(
            "Suppose there's a partition instead of a crash. What do the participants of a three-phase commit decide?",
            "three-phase-cut",
            ["commit", "abort", "some commit and some abort"]),
    ];

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new CommitSystem(settings).ToModel();

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var run = new CommitRun(settings, seed);
        var blockedMs = run.BlockedMicroseconds / 1_000;
        var outcome = run.IsCommitted ? "commit" : "abort";
        var everyone = run.Options.Participants == 2 ? "Both" : $"All {run.Options.Participants}";
        return new RunBuilder(this, settings, seed)
            .Fact(
                "in-doubt",
                new WholeValue(run.Waiting),
                new FormulaStep(
                    "Participants that voted yes, minus those that learn the decision before the coordinator is back.",
                    FormattableString.Invariant($"{run.Voted} - {run.Voted - run.Waiting} = {run.Waiting}")))
            .Fact("outcome", new WordValue(outcome))
            .Fact("voted", new WholeValue(run.Voted))
            .Fact("blocked", new WholeValue((int)blockedMs))
            .Fact("three-phase", new WordValue(ThreePhaseOutcome.RunCrash(settings)))
            .Fact("three-phase-cut", new WordValue(ThreePhaseOutcome.RunPartition(settings)))
            .Verdict(
                "atomic",
                run.Agrees,
                run.Agrees ? $"{everyone} {outcome} in the end." : run.DescribeDisagreement())
            .Verdict("nobody-waits", run.Waiting == 0, ExplainWaiting(run, blockedMs))
            .Build(run.Trace());
    }

    private static string ExplainWaiting(CommitRun run, long blockedMs)
    {
        if (!run.HasCrash)
        {
            return "The coordinator does not crash.";
        }

        if (run.Waiting > 0)
        {
            var verb = run.Waiting == 1 ? "waits" : "wait";
            return $"{run.Waiting} of {run.Options.Participants} {verb} in doubt for 5 s, until it is back.";
        }

        return $"{ProseNumber.Of(blockedMs)} ms after the crash, no participant is in doubt.";
    }
}
