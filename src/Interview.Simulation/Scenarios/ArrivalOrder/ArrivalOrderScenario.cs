using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.ArrivalOrder;

/// <summary>A scenario that shows what a store ends up with when an entity's events arrive out of order.</summary>
internal sealed class ArrivalOrderScenario : IPlayableScenario
{
    internal const string Events = "events";
    internal const string Store = "store";
    internal const string Arrivals = "arrivals";
    internal const string Device = "device";
    internal const string Offline = "offline";
    internal const string Skew = "skew";

    internal const string LastArrival = "last-arrival";
    internal const string WallClock = "wall-clock";
    internal const string SequenceGuard = "sequence-guard";
    internal const string Random = "random";

    /// <inheritdoc/>
    public string Id => "arrival-order";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "You update your cart. Which change sticks?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(
            Events, "Events", "How many events the entity has, one second apart.", "events", 2, 5, 3),
        new OneOf(
            Store, "What the store keeps",
            "The event that arrives last, the one with the latest timestamp, or the one with the highest sequence "
            + "number for this entity.",
            [LastArrival, WallClock, SequenceGuard]),
        new OneOf(
            Arrivals, "Arrival order shown",
            "Every arrival order is counted. Show one that fails, if there is one, or a random one.",
            ["all", Random]),
        new WholeNumber(
            Device, "Second device's event", "Which of the events another device reports.", "events", 1, 5, 1,
            Events),
        new Switch(Offline, "Second device offline", "Its event then arrives after all others.", false),
        new DecimalNumber(
            Skew, "Second device's clock skew", "How far its clock is ahead. Negative means behind.", "seconds",
            -600, 600, 0),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("newest-stays", "The store ends up with the latest event, regardless of arrival order."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Assign sequence numbers in one place, and ignore older ones",
            "Sequence numbers order events regardless of network delay or clock skew. All writes to an entity have "
            + "to get their number in one place, though, and a late event is silently dropped.",
            "store=sequence-guard"),
        new(
            "Also detect gaps if every event matters",
            "A version check keeps the latest state and skips older events. If a skipped event matters (a payment, "
            + "an alarm), wait for the missing number or fetch it. Then one lost event holds up all that follow."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new("orders", "Arrival orders", "How many different orders the events can arrive in.", "orders"),
        new("right", "Correct orderings", "How many arrival orders leave the latest event in the store.", "orders"),
        new(
            "right-share",
            "Share correct",
            "The share of arrival orders that leave the latest event in the store.",
            string.Empty),
        new("wrong", "Incorrect orderings", "How many arrival orders leave an older event in the store.", "orders"),
        new("skipping", "Orderings that skip an event", "How many arrival orders skip an event entirely.", "orders"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("What share of arrival orders leaves the latest event in the store?", "right-share", []),
        new("How many arrival orders make the store skip an event?", "skipping", []),
    ];

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new ArrivalSystem(new ArrivalModel(settings)).ToModel();

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new ArrivalModel(settings);
        var results = model.Orders().Select(model.Play).ToArray();
        var all = results.Length;
        var right = results.Count(result => result.Final == model.Events);
        var share = Fraction.Of(right, all);
        return new RunBuilder(this, settings, seed)
            .Fact("orders", new WholeValue(all), ArrivalReasons.Orders(model, all))
            .Fact("right", new WholeValue(right), ArrivalReasons.Right(model, right, all))
            .Fact(
                "right-share",
                new FractionValue(share),
                [new FormulaStep("Correct orderings divided by all orderings", $"{right} / {all} = {share}")],
                model.SampleRight(seed))
            .Fact("wrong", new WholeValue(all - right), new FormulaStep(
                "The others", $"{all} - {right} = {all - right}"))
            .Fact(
                "skipping",
                new WholeValue(results.Count(result => result.Applied < model.Events)),
                new FormulaStep(
                    "Every ordering is simulated, and counts if at least one event is never applied",
                    $"applied < {model.Events}"))
            .Verdict("newest-stays", right == all, ArrivalReasons.Verdict(model, results, right))
            .Build(ArrivalTrace.Build(model, Shown(model, results, settings, seed)));
    }

    private static ArrivalResult Shown(ArrivalModel model, ArrivalResult[] results, Settings settings, ulong seed)
    {
        if (string.Equals(settings.Text(Arrivals), Random, StringComparison.Ordinal))
        {
            return results[new Kernel.Xoshiro256(seed).Below(results.Length)];
        }

        return results.FirstOrDefault(result => result.Final != model.Events) ?? results[^1];
    }
}
