using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.StaleLeader;

/// <summary>A scenario in which a deposed leader serves reads without knowing that it has been replaced.</summary>
/// <remarks>D. Ongaro, "Consensus: Bridging Theory and Practice", 2014, section 6.4.</remarks>
public sealed class StaleLeaderScenario : IPlayableScenario
{
    internal const string Mode = "read";
    internal const string Local = "local";
    public const string ReadIndex = "read-index";
    internal const string Lease = "lease";
    internal const string SlowLease = "lease-slow-clock";
    internal const string Isolation = "isolation";
    internal const string Timeout = "timeout";
    internal const string WriteAt = "write-at";
    internal const string ReadAt = "read-at";
    internal const string LeaseLength = "lease-length";
    internal const string ClockRate = "clock-rate";
    internal const string Servers = "n";

    /// <inheritdoc/>
    public string Id => "stale-leader";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "Is a read from the leader always fresh?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Mode, "How it reads",
            "From its memory; after a majority has confirmed that it's the leader (ReadIndex); or while its lease "
            + "lasts, by an exact clock or by a slow one.",
            [Local, ReadIndex, Lease, SlowLease]),
        new WholeNumber(
            Isolation, "Isolation", "How long the old leader S1 is cut off; its last heartbeat was answered at 0.",
            "seconds", 1, 30, 10),
        new WholeNumber(
            Timeout, "Election timeout", "When the other servers time out and elect S2.", "milliseconds", 150, 300,
            300),
        new WholeNumber(
            WriteAt, "Write", "When a client writes to the new leader. An earlier write waits for the election.",
            "milliseconds", 0, 30_000, 1_000),
        new WholeNumber(
            ReadAt, "Read", "When a client reads from the old leader.", "milliseconds", 0, 30_000, 2_000),
        new WholeNumber(
            LeaseLength,
            "Lease",
            "How long an acknowledged heartbeat lets the leader serve reads locally, by its own clock.",
            "milliseconds", 50, 300, 150),
        new DecimalNumber(
            ClockRate, "Slow clock rate",
            "How fast the old leader's clock runs if it's slow: 1 is accurate, and 0 is stopped.", "", 0m, 1m, 0m),
        new OneOf(Servers, "Servers", "With five, S4 is cut off together with S1, and S5 stays with S2.", ["3", "5"]),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("linearizable-reads", "A read returns the newest value acknowledged before it began, or nothing at all."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Confirm with a majority before answering (ReadIndex)",
            "A majority that still follows the leader has elected no other, so nothing newer was committed. Each batch "
            + "of reads takes a round of messages, and a leader that's cut off can't answer.",
            "read=read-index"),
        new(
            "Read only while a lease lasts",
            "The others wait at least an election timeout after a heartbeat before they vote for another leader, so "
            + "a shorter lease ends first. That's only as safe as your bound on clock drift.",
            "read=lease"),
        new(
            "Bound clock drift",
            "A lease must be shorter than the election timeout by more than clocks can drift in that time, and a "
            + "process that was paused must recheck its clock. You have to monitor the clocks, and a server whose "
            + "clock is out of bounds must not lead.",
            "clock-rate=1",
            "read=lease-slow-clock"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts => StaleLeaderFacts.Definitions;

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("What does the old leader answer?", StaleLeaderFacts.Answer.Name, [.. StaleLeaderModel.Answers]),
        new("Is the answer stale?", StaleLeaderFacts.IsStale.Name, ["yes", "no"]),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = StaleLeaderModel.Of(settings);
        var run = new RunBuilder(this, settings, seed);
        StaleLeaderFacts.AddFacts(model, run);
        run.Verdict("linearizable-reads", !model.IsStale, model.Why);
        return run.Build(StaleLeaderTrace.Build(model));
    }

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new StaleLeaderSystem(StaleLeaderModel.Of(settings)).ToModel();
}
