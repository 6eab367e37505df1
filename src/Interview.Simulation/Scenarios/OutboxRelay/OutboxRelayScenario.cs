using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Races;

namespace Interview.Simulation.Scenarios.OutboxRelay;

/// <summary>A scenario that shows whether outbox relays deliver every event to the broker, and in order.</summary>
internal sealed class OutboxRelayScenario : IPlayableScenario
{
    internal const string Relay = "relay";
    internal const string Relays = "relays";
    internal const string Transactions = "transactions";
    internal const string Crash = "crash";

    internal const string Shared = "shared";
    internal const string ByKey = "by-key";
    internal const string ByNumber = "by-number";
    internal const string Horizon = "horizon";
    internal const string Log = "log";

    internal const string InOrder = "in-order";
    internal const string NothingSkipped = "nothing-skipped";

    /// <inheritdoc/>
    public string Id => "outbox-relay";

    /// <inheritdoc/>
    public int Version => 2;

    /// <inheritdoc/>
    public string Title => "In what order do outbox events arrive?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Relay, "Relay",
            "How events get from the outbox to the broker: by relays that share all rows, by one relay per payment, "
            + "or by a single relay that polls by event number, waits for open transactions, or reads the log.",
            [Shared, ByKey, ByNumber, Horizon, Log]),
        new WholeNumber(
            Relays, "Relays", "How many relays there are, and how many events the payment has.", "relays", 2, 4, 2),
        new WholeNumber(
            Transactions, "Transactions", "How many transactions insert an event at the same time.", "transactions", 2,
            3, 2),
        new Switch(
            Crash,
            "Relay A crashes",
            "Relay A crashes after publishing but before recording its progress, and restarts.",
            false),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new(InOrder, "The events for a payment arrive in the order in which they happened."),
        new(NothingSkipped, "Every committed event is published."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "One relay per key",
            "Only one relay can publish a payment's events, so none overtakes another. But a hot key keeps one relay "
            + "busy, and a relay that's down holds up its share.",
            "relay=by-key"),
        new(
            "Wait for open transactions",
            "The relay stops before the oldest open transaction, so nothing can appear behind it. Now one long "
            + "transaction that writes anything delays all later events.",
            "relay=horizon",
            "relay=by-number"),
        new(
            "Read the log",
            "The log is read in commit order. You need access to the log, and the disk space to keep it while the "
            + "relay is down.",
            "relay=log",
            "relay=by-number"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new("most-late", "Most events out of order", "The most events that can arrive after a later one.", "events"),
        new("most-skipped", "Most events skipped", "The most committed events that can go unpublished.", "events"),
        new("messages", "Most messages", "The most messages that the broker can get, with duplicates.", "messages"),
        new("orders", "Timings", "In how many orders the relays and transactions can send their steps.", string.Empty),
        new("wrong-orders", "Timings that reorder", "How many timings let an event overtake another.", string.Empty),
        new("skipped", "Timings that skip an event", "How many timings never publish an event.", string.Empty),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many events can arrive after a later one, at most?", "most-late", []),
        new("How many events can go unpublished, at most?", "most-skipped", []),
    ];

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new OutboxRelayProgram(settings).ToModel();

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var program = new OutboxRelayProgram(settings);
        return new RaceRunBuilder(this, settings, seed, program)
            .Highest("most-late", program.CountLate)
            .Highest("most-skipped", program.CountSkipped)
            .Highest("messages", state => state.Events!.Published.Count)
            .Count("orders", _ => true)
            .Count("wrong-orders", state => program.CountLate(state) > 0)
            .Count("skipped", state => program.CountSkipped(state) > 0)
            .CheckInvariants()
            .Build();
    }
}
