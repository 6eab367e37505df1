using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Races;

namespace Interview.Simulation.Scenarios.LastItem;

/// <summary>A scenario in which concurrent buyers check and then decrement stock, and can oversell it.</summary>
internal sealed class LastItemScenario : IPlayableScenario, IHasDisplayNames
{
    internal const string Stock = "stock";
    internal const string Buyers = "buyers";
    internal const string Style = "style";
    internal const string RowCount = "row-count";
    internal const string CheckFirst = "check-then-decrement";
    internal const string Guard = "guarded-update";
    internal const string ForUpdate = "for-update";
    internal const string LostReply = "lost-reply";
    internal const string LostReplyWithKey = "lost-reply-with-key";

    private const int MaxBuyers = 3;

    /// <inheritdoc/>
    public string Id => "last-item";

    /// <inheritdoc/>
    public int Version => 3;

    /// <inheritdoc/>
    public string Title => "Two users click \"Buy\" on the last ticket";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(Stock, "Stock", "How many items there are.", "items", 1, 3, 1),
        new WholeNumber(Buyers, "Buyers", "How many buyers want one item each.", "buyers", 2, MaxBuyers, 2),
        new OneOf(
            Style, "Style",
            "How a buyer takes an item. If buyer A's confirmation is lost, A retries the order.",
            [CheckFirst, Guard, ForUpdate, LostReply, LostReplyWithKey]),
        IsolationSetting.Parameter,
        new Switch(
            RowCount, "Check the row count",
            "After a guarded update, a buyer confirms the order only if a row changed. A lost reply always checks.",
            true),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("not-oversold", "No more items are sold than were in stock."),
        new("one-per-order", "Every order takes at most one item from stock."),
        new("told-right", "A buyer who got an item is never told that it's sold out."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Guard the decrement in the UPDATE",
            "The check and the write are one statement, which rechecks the latest row after waiting for a lock. "
            + "Zero updated rows means sold out. It costs almost nothing, but it doesn't recognize a duplicate order.",
            $"style={Guard}"),
        new(
            "Lock the row at the check",
            "The next buyer's check waits until the first has decremented. Buyers now queue for the length of a whole "
            + "transaction.",
            $"style={ForUpdate}"),
        new(
            "Give every order an idempotency key",
            "The key is stored in the same transaction as the decrement, so a retry is recognized and gets the "
            + "original response. You store a key for each order, and have to decide how long to keep it.",
            $"style={LostReplyWithKey}",
            $"stock=2&style={LostReply}"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new("most-sold", "Most items sold", "The most items that can be sold.", "items"),
        new("lowest-stock", "Lowest final stock", "The lowest number that the stock can end at.", string.Empty),
        new(
            "order-takes", "Items for one order",
            "How many items buyer A's order takes if no other buyer interferes.", "items"),
        new("most-aborted", "Most buyers aborted", "The most buyers that can have to start over.", "buyers"),
        new("schedules", "Timings", "In how many orders the buyers can send their steps.", string.Empty),
        new("oversold", "Timings that oversell", "How many timings sell more items than were in stock.", string.Empty),
        new(
            "blocked", "Buyers behind a stalled one",
            "The most buyers that have to wait if buyer A stalls between two of its steps.", "buyers"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many items can be sold, at most?", "most-sold", []),
        new(
            "If no other buyer gets in between buyer A's attempts, how many items does A's order take?", "order-takes",
            []),
    ];

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new LastItemProgram(settings).ToModel();

    IEnumerable<(string Code, string Text)> IHasDisplayNames.DisplayNames =>
    [
        ("read qty -> seen", "reads the stock"),
        ("read qty -> seen for update", "locks and reads the stock"),
        ("require seen >= 1", "checks that a ticket is left"),
        ("update qty = qty - 1", "takes a ticket"),
        ("update qty = qty - 1 when qty >= 1", "takes a ticket if one is left"),
        ("update qty = qty - 1 when qty >= 1 or continue", "takes a ticket if one is left"),
        ("count sold", "confirms the order"),
        ("insert processed", "records the order's key if it's new"),
        ("count Taken", ""),
        ("count Confirmed", ""),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var program = new LastItemProgram(settings);
        var firstBuyerAlone = program.RunFirstClient();
        return new RaceRunBuilder(this, settings, seed, program)
            .Highest("most-sold", program.CountSold)
            .Lowest("lowest-stock", program.GetStock)
            .Fact("order-takes", new WholeValue((int)program.CountSold(firstBuyerAlone.Last)), firstBuyerAlone)
            .Highest("most-aborted", state => Race.ListRejected(state).Count())
            .Count("schedules", _ => true)
            .Count("oversold", program.IsOversold)
            .Blocked("blocked")
            .CheckInvariants()
            .Build();
    }
}
