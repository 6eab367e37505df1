using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.Backlog;

/// <summary>
/// A scenario that shows the backlog that a burst leaves in a queue, how long it takes to drain, and why wait times
/// soar near capacity.
/// </summary>
internal sealed class BacklogScenario : IScenario
{
    internal const string Rate = "rate";
    internal const string Capacity = "capacity";
    internal const string Burst = "burst";
    internal const string Later = "later";
    internal const string Bounded = "bounded";
    internal const string Bound = "bound";
    internal const string Shedding = "shedding";
    internal const string Target = "target";

    internal const string Growth = "growth";
    internal const string Peak = "peak";
    internal const string Drain = "drain";
    internal const string OldestAge = "oldest-age";
    internal const string Refused = "refused";
    internal const string Utilisation = "utilisation";
    internal const string TimeInSystem = "time-in-system";

    internal const string AgeBelowTarget = "age-below-target";

    /// <inheritdoc/>
    public string Id => "backlog";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "How long does a rush clog your queue?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(
            Rate, "Arrivals in the burst", "Messages that arrive per second.", "messages/s", 1, 10_000, 200),
        new WholeNumber(
            Capacity, "Capacity", "Messages that the workers finish each second.", "messages/s", 10, 10_000, 100),
        new WholeNumber(Burst, "Burst duration", "How long messages arrive at that rate.", "seconds", 0, 300, 60),
        new WholeNumber(
            Later, "Arrivals after the burst", "Messages that arrive per second after the burst.", "messages/s", 0,
            10_000, 50),
        new Switch(Bounded, "Bounded queue", "The queue rejects messages when it is full.", false),
        new WholeNumber(
            Bound, "Bound", "How many messages a bounded queue holds.", "messages", 0, 100_000, 500),
        new Switch(
            Shedding,
            "Load shedding",
            "Messages beyond capacity are rejected immediately instead of being queued.",
            false),
        new WholeNumber(
            Target, "Maximum wait", "How long a message may wait in the queue.", "seconds", 1, 600, 10),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
        [new(AgeBelowTarget, "No accepted message waits longer than the limit.")];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Bound the queue and reject the rest",
            "A message can wait no longer than a full queue takes to drain (bound / capacity). When the queue is "
            + "full, the producer is rejected, and has to wait, try elsewhere, or give up.",
            "bounded=on&bound=500"),
        new(
            "Shed excess load",
            "A queue absorbs bursts, not overload: rejecting early and cheaply keeps the age of accepted work near "
            + "0. You reject more than you would with a queue, so drop the least valuable work.",
            "shedding=on"),
        new(
            "Add workers",
            "If capacity matches the burst rate, nothing piles up. But the workers sit idle afterward, and they "
            + "have to be running before the backlog builds: scale on the age of the oldest message.",
            "capacity=200"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(Growth, "Growth in the burst", "How much the backlog grows per second during the burst.", "messages/s"),
        new(Peak, "Peak backlog", "The most messages that wait at one time.", "messages"),
        new(Drain, "Time to drain", "From the end of the burst until the queue is empty.", "seconds"),
        new(OldestAge, "Longest wait", "The longest time that an accepted message waits before processing starts.",
            "seconds"),
        new(Refused, "Rejected in the burst", "Messages that are turned away during the burst.", "messages"),
        new(Utilisation, "Utilization", "The burst's rate divided by the capacity.", string.Empty),
        new(
            TimeInSystem,
            "Mean time in the system",
            "Queueing plus processing time for one worker with an unbounded queue, if messages kept arriving "
            + "randomly at the burst rate.",
            "milliseconds"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many messages wait at the peak?", Peak, []),
        new("How many seconds after the end of the burst is the queue empty?", Drain, []),
        new(
            "Messages keep arriving randomly at the burst rate. How many milliseconds does one spend in the system "
            + "on average?",
            TimeInSystem,
            []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new BacklogModel(settings);
        var run = new RunBuilder(this, settings, seed);
        model.AddFacts(run);
        return run.Build(BacklogTrace.Build(model));
    }
}
