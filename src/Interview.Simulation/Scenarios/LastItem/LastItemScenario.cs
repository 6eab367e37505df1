using System.Collections.Immutable;
using System.Globalization;
using System.Numerics;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Programs;

namespace Interview.Simulation.Scenarios.LastItem;

/// <summary>A scenario in which concurrent buyers check and then decrement stock, and can oversell it.</summary>
internal sealed class LastItemScenario : IPlayableScenario, IHasDisplayNames
{
    internal const string Stock = "stock";
    internal const string Buyers = "buyers";
    internal const string Style = "style";
    internal const string Guard = "guarded-update";
    internal const string ForUpdate = "for-update";
    internal const string LostReply = "lost-reply";
    internal const string LostReplyWithKey = "lost-reply-with-key";

    private const int Trials = 5_000;
    private const int MaxBuyers = 3;
    private const int StepsPerBuyer = 2;

    /// <inheritdoc/>
    public string Id => "last-item";

    /// <inheritdoc/>
    public int Version => 2;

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
            ["check-then-decrement", Guard, ForUpdate, LostReply, LostReplyWithKey]),
        IsolationSetting.Parameter,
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
        new("schedules", "Interleavings", "How many ways the buyers' steps can interleave.", string.Empty),
        new("sold-0", "Interleavings that sell none", "How many interleavings sell no item.", string.Empty),
        new("sold-1", "Interleavings that sell 1", "How many interleavings sell one item.", string.Empty),
        new("sold-2", "Interleavings that sell 2", "How many interleavings sell two items.", string.Empty),
        new("sold-3", "Interleavings that sell 3", "How many interleavings sell three items.", string.Empty),
        new(
            "oversold",
            "Oversold interleavings",
            "How many interleavings sell more items than were in stock.",
            string.Empty),
        new(
            "oversold-share",
            "Share of oversold interleavings",
            "The share of interleavings that oversell.",
            string.Empty),
        new("doubled", "Duplicate orders", "How many interleavings let one order take two items.", string.Empty),
        new(
            "order-takes", "Items for one order",
            "How many items buyer A's order takes if no other buyer interferes.", "items"),
        new(
            "told-wrong", "Wrongly turned away",
            "How many interleavings tell buyer A's retry that it's sold out, although A got an item.",
            string.Empty),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many interleavings sell more items than were in stock?", "oversold", []),
        new("In how many interleavings are exactly two items sold?", "sold-2", []),
        new(
            "If no other buyer gets in between buyer A's attempts, how many items does A's order take?", "order-takes",
            []),
    ];

    /// <inheritdoc/>
    public IModel Model(Settings settings)
    {
        var system = LastItemProgram.Build(settings);
        var stock = settings.Whole(Stock);
        return system.ToModel(
            system.InTheEnd("not-oversold", state => LastItemProgram.Sold(state) <= stock),
            system.InTheEnd("one-per-order", state => LastItemProgram.First(state) <= 1),
            system.InTheEnd("told-right", state => !LastItemProgram.IsWronglyRejected(state)));
    }

    IEnumerable<(string Code, string Text)> IHasDisplayNames.DisplayNames =>
    [
        ("qty", "stock"),
        ("q", "seen"),
        ("first", ""),
        ("key", "order key"),
        ("read qty -> q", "reads the stock"),
        ("read qty -> q for update", "locks and reads the stock"),
        ("require q >= 1", "checks that a ticket is left"),
        ("update qty = qty - 1", "takes a ticket"),
        ("update qty = qty - 1 when qty >= 1", "takes a ticket if one is left"),
        ("update sold = sold + 1", ""),
        ("update first = first + 1", ""),
        ("update key = 1 when key = 0", "records the order's key if it's new"),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var system = LastItemProgram.Build(settings);
        var stock = settings.Whole(Stock);
        var space = ScheduleSpace.Of(system);
        var builder = new RunBuilder(this, settings, seed);
        var oversold = space.CountWhere(state => LastItemProgram.Sold(state) > stock);
        var doubled = space.CountWhere(state => LastItemProgram.First(state) > 1);
        var interleavings = Interleavings.Count(settings.Whole(Buyers), StepsPerBuyer);
        builder.Fact("schedules", new WholeValue((int)space.Total), interleavings.Steps);
        for (var sold = 0; sold <= MaxBuyers; sold++)
        {
            Count(
                builder,
                string.Create(CultureInfo.InvariantCulture, $"sold-{sold}"),
                space.CountWhere(state => LastItemProgram.Sold(state) == sold));
        }

        Count(builder, "oversold", oversold);
        Count(builder, "doubled", doubled);
        builder.Fact("order-takes", new WholeValue((int)LastItemProgram.First(RunSerially(system))));
        var rejected = space.CountWhere(LastItemProgram.IsWronglyRejected);
        Count(builder, "told-wrong", rejected);
        var share = Fraction.Of(oversold, space.Total);
        builder
            .Fact(
                "oversold-share",
                new FractionValue(share),
                [new FormulaStep("The share of interleavings that oversell.", $"{oversold} / {space.Total} = {share}")],
                space.Sample(Trials, new Xoshiro256(seed), state => LastItemProgram.Sold(state) > stock))
            .Verdict("not-oversold", oversold.IsZero, Share(oversold, space.Total, "sell more than were in stock"))
            .Verdict("one-per-order", doubled.IsZero, Share(doubled, space.Total, "take two items for one order"))
            .Verdict(
                "told-right", rejected.IsZero,
                Share(rejected, space.Total, "tell buyer A that it's sold out, although it has an item"));
        var run = space.ShortestWrong() is { } wrong
            ? ProgramRun.Of(system, wrong.Turns)
            : ProgramRun.InTurn(system);
        return builder.Build(run.Trace, run.Choices);
    }

    /// <summary>Returns the final state of the run in which buyer A takes both its steps first.</summary>
    private static ProgramState RunSerially(ProgramSystem system)
    {
        var buyers = Enumerable.Range(0, system.Program.Threads.Length);
        var turns = buyers.SelectMany(buyer => Enumerable.Repeat(new Turn(buyer), StepsPerBuyer));
        return ProgramRun.Of(system, turns).Last;
    }

    private static void Count(RunBuilder builder, string name, BigInteger count) => builder.Fact(
        name,
        new WholeValue((int)count),
        new FormulaStep("Every interleaving is counted.", $"#({name}) = {count}"));

    private static string Share(BigInteger count, BigInteger total, string outcome) => count.IsZero
        ? $"None of {total} interleavings would {outcome}."
        : $"{count} of {total} interleavings would {outcome}.";
}
