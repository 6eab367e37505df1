using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.EventTime;

/// <summary>A scenario that compares event-time and arrival-time windows for counting late song plays.</summary>
internal sealed class EventTimeScenario : IScenario
{
    internal const string CountBy = "count-by";
    internal const string Wait = "wait";
    internal const string Lateness = "lateness";
    internal const string Tunnel = "tunnel";
    internal const string Sink = "sink";

    internal const string Arrival = "arrival";
    internal const string Happened = "event-time";
    internal const string Overwrite = "overwrite";
    internal const string Add = "add";

    internal const string Shown = "shown";
    internal const string Misplaced = "misplaced";
    internal const string Dropped = "dropped";
    internal const string Results = "results";
    internal const string Delay = "delay";
    internal const string Settled = "settled";

    internal const string MinutesAreRight = "minutes-are-right";

    /// <inheritdoc/>
    public string Id => "event-time";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "Your listeners enter a tunnel. Is the chart still right?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            CountBy, "Count by", "Which time assigns a play to a minute: when it arrives, or when it happened.",
            [Arrival, Happened]),
        new WholeNumber(
            Wait, "Wait", "With event time, how far the watermark stays behind the latest timestamp.", "seconds", 0,
            300, 10),
        new WholeNumber(
            Lateness, "Allowed lateness",
            "With event time, how much longer a minute accepts plays after its first result.", "seconds", 0, 600, 0),
        new WholeNumber(
            Tunnel, "Tunnel", "How long the train is offline, from 12:00:30.", "seconds", 0, 300, 60),
        new OneOf(
            Sink, "Sink", "What the chart does with another result for the same minute.", [Overwrite, Add]),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
        [new(MinutesAreRight, "For every minute, the chart ends up with the plays that happened in it.")];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Count by event time, and wait longer",
            "The minute stays open until the train is out. Every result comes that much later.",
            "count-by=event-time&wait=30"),
        new(
            "Count by event time, and correct",
            "The first result comes early, and late plays update it. Each minute stays in memory longer, and people "
            + "see numbers that change.",
            "count-by=event-time&lateness=60"),
        new(
            "Write totals, not increments",
            "A new total replaces the old one, so it's harmless to get it twice. The store needs one row per minute "
            + "that it can overwrite.",
            "sink=overwrite",
            "count-by=event-time&lateness=60&sink=add"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(Shown, "Shown for 12:00", "The chart's final count for 12:00. The true count is 600.", "plays"),
        new(Misplaced, "Misplaced", "Plays that are counted in the wrong minute.", "plays"),
        new(Dropped, "Dropped", "Plays that aren't counted.", "plays"),
        new(Results, "Results for 12:00", "How many results the chart gets for 12:00.", "results"),
        new(Delay, "First result", "From the end of 12:00 to its first result.", "seconds"),
        new(Settled, "Last result", "From the end of 12:00 to its last result.", "seconds"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("What does the chart end up with for 12:00?", Shown, []),
        new("How many plays are dropped?", Dropped, []),
        new("How many results does the chart get for 12:00?", Results, []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new EventTimeModel(settings);
        var run = new RunBuilder(this, settings, seed);
        EventTimeFacts.AddFacts(run, model);
        return run.Build(EventTimeTrace.Build(model));
    }
}
