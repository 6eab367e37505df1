using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.DualWrite;

/// <summary>A scenario in which a database write and a published event must both happen, or neither.</summary>
internal sealed class DualWriteScenario : IPlayableScenario
{
    internal const string Order = "order";
    internal const string CrashPoint = "crash";
    internal const string RelayDuplicates = "relay-duplicates";
    internal const string Dedup = "dedup";
    internal const string MarkFirst = "mark-first";
    internal const string DatabaseFirst = "db-then-broker";
    internal const string BrokerFirst = "broker-then-db";
    internal const string Outbox = "outbox";
    internal const string Cdc = "cdc";

    /// <inheritdoc/>
    public string Id => "dual-write";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "A user signs up. Does the welcome email go out?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Order, "Order",
            "How the service stores the row and publishes the event. CDC reads the changes from the log.",
            [DatabaseFirst, BrokerFirst, Outbox, Cdc]),
        new OneOf(
            CrashPoint, "Service crash",
            "When the service crashes for good. With an outbox or CDC, its first write is its only one.",
            ["between", "none", "before", "after"]),
        new Switch(
            RelayDuplicates, "The relay crashes",
            "With an outbox or CDC, the relay crashes between publishing and recording its progress. If it has "
            + "published, it does so again.",
            false),
        new Switch(
            Dedup, "The consumer deduplicates", "It remembers event IDs and ignores duplicates.", false),
        new Switch(
            MarkFirst, "The relay records its progress first",
            "With an outbox or CDC, the relay marks the event as done before it publishes it.", false),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("published-iff-row", "The event is published if and only if the row exists."),
        new("effect-once", "The consumer applies the effect of a published event once."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Write the event to an outbox in the same transaction",
            "The row and the event are committed together or not at all, and a relay publishes what is committed, "
            + "retrying as needed. You have a table and a relay to run, and events arrive later, sometimes twice.",
            $"order={Outbox}"),
        new(
            "Publish from the database's log",
            "The log is the one place where the write happens, so there is no second write to lose. But consumers get "
            + "row changes instead of domain events, and they still get duplicates.",
            $"order={Cdc}"),
        new(
            "Deduplicate at the consumer",
            "A relay delivers at least once. Storing the event ID atomically with the effect makes processing "
            + "effectively once. Every consumer needs its own table of IDs.",
            $"{Dedup}={Switch.On}",
            $"order={Outbox}&{RelayDuplicates}={Switch.On}"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new("outcome", "Outcome", "What exists in the end.", string.Empty),
        new("row", "Row stored", "Whether the row exists.", string.Empty),
        new("event", "Event published", "Whether the event was published.", string.Empty),
        new("deliveries", "Deliveries", "How many times the event is delivered.", "deliveries"),
        new("effects", "Effects", "How many times the consumer applies the effect.", "times"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new(
            "What exists after the crash, once everything else has finished?",
            "outcome",
            ["row and event", "row, no event", "event, no row", "neither"]),
        new("How many times does the consumer apply the effect?", "effects", []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var run = new DualWriteRun(settings);
        var outcome = (run.HasRow, run.IsPublished) switch
        {
            (true, true) => "row and event",
            (true, false) => "row, no event",
            (false, true) => "event, no row",
            _ => "neither",
        };
        var rowState = run.HasRow ? "exists" : "does not exist";
        var eventState = run.IsPublished ? "was published" : "was not published";
        var expectedEffects = run.IsPublished ? 1 : 0;
        return new RunBuilder(this, settings, seed)
            .Fact("outcome", new WordValue(outcome))
            .Fact("row", new YesNoValue(run.HasRow))
            .Fact("event", new YesNoValue(run.IsPublished))
            .Fact("deliveries", new WholeValue(run.Deliveries))
            .Fact(
                "effects",
                new WholeValue(run.Effects),
                new FormulaStep(
                    "One effect for each delivery that the consumer does not ignore.",
                    FormattableString.Invariant($"{run.Deliveries} - {run.Deliveries - run.Effects} = {run.Effects}")))
            .Verdict(
                "published-iff-row",
                run.HasRow == run.IsPublished,
                $"The row {rowState}, and the event {eventState}.")
            .Verdict(
                "effect-once",
                run.Effects == expectedEffects,
                $"The event is {DescribeDeliveries(run.Deliveries)}, and the user gets "
                + $"{ProseNumber.Count(run.Effects, "email")}.")
            .Build(run.Trace);
    }

    private static string DescribeDeliveries(int count) =>
        count == 0 ? "never delivered" : $"delivered {ProseNumber.Times(count)}";

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new DualWriteSystem(settings).ToModel();
}
