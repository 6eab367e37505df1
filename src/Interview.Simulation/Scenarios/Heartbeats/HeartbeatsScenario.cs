using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.Heartbeats;

/// <summary>A scenario that shows a failure detector's trade-off between detection time and false alarms.</summary>
internal sealed class HeartbeatsScenario : IScenario, IHasDisplayNames
{
    internal const string Interval = "interval";
    internal const string Loss = "loss";
    internal const string Detector = "detector";
    internal const string Missed = "missed";
    internal const string Threshold = "phi";
    internal const string Pause = "pause";
    internal const string Target = "target";
    internal const string Members = "members";

    internal const string Count = "count";
    internal const string Phi = "phi";

    internal const string Detection = "detection";
    internal const string BetweenAlarms = "between-alarms";
    internal const string AlarmSeconds = "alarm-seconds";
    internal const string PauseSuspected = "pause-suspected";
    internal const string PhiTime = "phi-time";
    internal const string SwimPeriods = "swim-periods";

    internal const string DeadFound = "dead-found";
    internal const string LiveKept = "live-kept";

    /// <inheritdoc/>
    public string Id => "heartbeats";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "A node has gone quiet. Is it dead?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new DecimalNumber(Interval, "Interval", "The time between two heartbeats.", "seconds", 0.1m, 10, 1),
        new DecimalNumber(
            Loss, "Loss", "The chance that a heartbeat is lost, each independently of the others.", "%", 0, 20, 5),
        new OneOf(
            Detector, "Detector", "What raises suspicion: several missed heartbeats in a row, or phi for exponential "
            + "intervals.", [Count, Phi]),
        new WholeNumber(
            Missed,
            "k, heartbeats missed",
            "How many consecutive heartbeats a node must miss to be suspected.",
            "heartbeats",
            1,
            10,
            3),
        new WholeNumber(Threshold, "Phi threshold", "Phi at which a node is suspected.", "", 1, 16, 8),
        new DecimalNumber(
            Pause, "Pause", "How long a live node stops, right after a heartbeat.", "seconds", 0, 120, 2),
        new WholeNumber(
            Target, "Time allowed", "A dead node must be suspected within this time.", "seconds", 1, 120, 20),
        new WholeNumber(
            Members, "Members", "The SWIM group size. Each member pings one random member per period.",
            "members",
            2, 128, 10),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new(DeadFound, "A dead node is suspected within the time allowed."),
        new(
            LiveKept, "A live node is suspected at most once a day because of lost heartbeats, and never because of "
                + "the pause."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Allow more missed heartbeats",
            "Each additional heartbeat multiplies the time between false alarms by about 1 / loss. It also takes "
            + "one interval longer to detect a dead node, and if losses come in bursts, you gain less than the "
            + "formula says.",
            "missed=4"),
        new(
            "Use an adaptive detector",
            "Phi turns silence into a rising suspicion level that adapts to the observed intervals, so each caller "
            + "can choose its own threshold. At a typical threshold, it's slower than counting three missed "
            + "heartbeats.",
            "detector=phi"),
        new(
            "Ask others to probe before suspecting",
            "SWIM lets k members ping a silent one, so one bad link can't get a node declared dead, and a "
            + "suspected node can refute the suspicion. That takes more messages and a second round trip."),
        new(
            "Never take destructive action on suspicion alone",
            "Missing heartbeats mean suspected, not dead: slow, paused and cut-off nodes look the same. Let a lease "
            + "run out or fence the node off from storage before another takes over. Either way, failover takes "
            + "longer."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(
            Detection, "Detection time", "The time until a node is suspected, if it dies right after a heartbeat.",
            "seconds"),
        new(
            BetweenAlarms,
            "Heartbeats between false alarms",
            "The mean number of heartbeats that a live node sends between false alarms.",
            "heartbeats"),
        new(AlarmSeconds, "Time between false alarms", "The mean time between false alarms.", "seconds"),
        new(PauseSuspected, "Pause suspected", "Whether a node that pauses is suspected.", string.Empty),
        new(PhiTime, "Time to phi threshold", "The silence after which phi reaches its threshold.", "seconds"),
        new(
            SwimPeriods, "SWIM periods", "The mean number of periods until some member pings a dead one.", "periods"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many heartbeats does a live node send, on average, between two false alarms?", BetweenAlarms, []),
        new("A node dies right after a heartbeat. After how many seconds is it suspected?", Detection, []),
        new("If a live node pauses for the given time, is it suspected?", PauseSuspected, ["yes", "no"]),
        new("After how many seconds of silence does phi reach its threshold?", PhiTime, []),
    ];

    IEnumerable<(string Code, string Text)> IHasDisplayNames.DisplayNames =>
        [("live", "Node A"), ("paused", "Node B"), ("dead", "Node C")];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new HeartbeatsModel(settings);
        var run = new RunBuilder(this, settings, seed);
        model.AddFacts(run);
        return run.Build(HeartbeatsTrace.Build(model));
    }
}
