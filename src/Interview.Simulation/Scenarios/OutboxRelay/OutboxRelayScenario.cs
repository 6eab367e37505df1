using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel.Runs;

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

    internal const string Orders = "orders";
    internal const string WrongOrders = "wrong-orders";
    internal const string CommitOrders = "commit-orders";
    internal const string Skipped = "skipped";
    internal const string HeldBack = "held-back";
    internal const string Messages = "messages";

    internal const string InOrder = "in-order";
    internal const string NothingSkipped = "nothing-skipped";

    /// <inheritdoc/>
    public string Id => "outbox-relay";

    /// <inheritdoc/>
    public int Version => 1;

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
        new(Orders, "Relay interleavings", "How many ways the relays' steps can interleave.", "orders"),
        new(
            WrongOrders, "Events in the wrong order", "How many interleavings let an event overtake an earlier one.",
            "orders"),
        new(
            CommitOrders, "Transaction interleavings",
            "How many ways the transactions and the relay's first poll can interleave.", "orders"),
        new(Skipped, "Event never published", "How many interleavings never publish an event.", "orders"),
        new(
            HeldBack, "Event left for later", "How many interleavings leave a committed event for the next poll.",
            "orders"),
        new(Messages, "Messages", "How many messages the broker gets for the payment's events.", "messages"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("In how many of the possible interleavings does an event overtake an earlier one?", WrongOrders, []),
        new("In how many interleavings is an event never published?", Skipped, []),
    ];

    /// <inheritdoc/>
    public IModel Model(Settings settings)
    {
        var relay = settings.Text(Relay);
        if (relay is Shared or ByKey)
        {
            return new PublishingSystem(relay == Shared, settings.Whole(Relays), settings.IsOn(Crash)).ToModel();
        }

        return new PollingSystem(relay, settings.Whole(Transactions)).ToModel();
    }

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var relay = settings.Text(Relay);
        var relays = settings.Whole(Relays);
        var publishing = RelaySchedules.Count(relay, relays);
        var commits = CommitSchedules.Count(relay, settings.Whole(Transactions));
        var claimedByA = relay == Shared ? 1 : relays;
        var duplicates = settings.IsOn(Crash) ? claimedByA : 0;
        return new RunBuilder(this, settings, seed)
            .Fact(Orders, new WholeValue(publishing.Orders), new FormulaStep(
                "Each relay takes rows, then publishes them.", $"(2 x {relays})! / 2^{relays} = {publishing.Orders}"))
            .Fact(WrongOrders, new WholeValue(publishing.Wrong))
            .Fact(CommitOrders, new WholeValue(commits.Orders))
            .Fact(Skipped, new WholeValue(commits.Skipped))
            .Fact(HeldBack, new WholeValue(commits.HeldBack))
            .Fact(Messages, new WholeValue(relays + duplicates), new FormulaStep(
                "One per event, plus duplicates of those that relay A had claimed when it crashed.",
                $"{relays} + {duplicates}"))
            .Verdict(InOrder, publishing.Wrong == 0, Explain(publishing))
            .Verdict(NothingSkipped, commits.Skipped == 0, Explain(commits))
            .Build(OutboxRelayTrace.Build(settings));
    }

    private static string Explain(PublishedOrders publishing)
    {
        if (publishing.Wrong == 0)
        {
            return "One relay publishes all events for a payment, oldest first.";
        }

        return $"In {ProseNumber.Of(publishing.Wrong)} of {ProseNumber.Of(publishing.Orders)} interleavings, a relay "
            + "overtakes another one with a later event.";
    }

    private static string Explain(CommittedOrders commits)
    {
        if (commits.Skipped == 0)
        {
            return $"In all {ProseNumber.Of(commits.Orders)} interleavings, the relay publishes each event that's "
                + "committed.";
        }

        return $"In {ProseNumber.Of(commits.Skipped)} of {ProseNumber.Of(commits.Orders)} interleavings, an event is "
            + "committed behind one that's been published.";
    }
}
