using System.Collections.Immutable;
using System.Globalization;
using System.Numerics;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Programs;

namespace Interview.Simulation.Scenarios.LastItem;

/// <summary>Buyers that check a stock and then take from it.</summary>
public sealed class LastItemScenario : IPlayableScenario
{
    internal const string Stock = "stock";
    internal const string Buyers = "buyers";
    internal const string Style = "style";
    internal const string Guard = "guarded-update";
    internal const string ForUpdate = "for-update";
    internal const string LostReply = "lost-reply";
    internal const string LostReplyWithKey = "lost-reply-with-key";

    private const int Trials = 5_000;
    private const int MostBuyers = 3;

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
        new WholeNumber(Buyers, "Buyers", "How many buyers want one item each.", "buyers", 2, MostBuyers, 2),
        new OneOf(
            Style, "Style",
            "How a buyer takes an item. If the reply that buyer A has an item is lost, A sends the same order once "
            + "more.",
            ["check-then-decrement", Guard, ForUpdate, LostReply, LostReplyWithKey]),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("not-oversold", "Never are more items sold than there were."),
        new("one-per-order", "Every order takes at most one item from stock."),
        new("told-right", "A buyer who has an item is not told that there is none."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Guard the decrement in the UPDATE",
            "Check and change are one statement, which asks again of the newest row after a wait: 0 rows mean sold "
            + "out. It costs almost nothing, but it doesn't recognize a duplicate order.",
            $"style={Guard}"),
        new(
            "Lock the row at the check",
            "The next buyer's check waits until the first has decremented. Buyers now queue for the length of a whole "
            + "transaction.",
            $"style={ForUpdate}"),
        new(
            "Give every order an idempotency key",
            "The key is stored in the transaction of the decrement, so that a repeated order is recognized and "
            + "answered as the first. You store a key for each order, and have to decide how long to keep it.",
            $"style={LostReplyWithKey}",
            $"stock=2&style={LostReply}"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new("schedules", "Schedules", "How many ways the buyers' steps can interleave.", string.Empty),
        new("sold-0", "Schedules that sell none", "How many schedules sell no item.", string.Empty),
        new("sold-1", "Schedules that sell 1", "How many schedules sell one item.", string.Empty),
        new("sold-2", "Schedules that sell 2", "How many schedules sell two items.", string.Empty),
        new("sold-3", "Schedules that sell 3", "How many schedules sell three items.", string.Empty),
        new("oversold", "Oversold schedules", "How many schedules sell more items than were in stock.", string.Empty),
        new("oversold-share", "Share of oversold schedules", "The share of schedules that oversell.", string.Empty),
        new("doubled", "Doubled orders", "How many schedules let one order take two items.", string.Empty),
        new(
            "order-takes", "Items for one order",
            "How many items buyer A's order takes if no other buyer interferes.", "items"),
        new(
            "told-wrong", "Wrongly turned away",
            "How many schedules tell buyer A's retry that it's sold out, although A got an item.",
            string.Empty),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("In how many schedules are more items sold than there were?", "oversold", []),
        new("In how many schedules are exactly two items sold?", "sold-2", []),
        new(
            "No other buyer comes between the attempts of buyer A: how many items does its order take?", "order-takes",
            []),
    ];

    /// <inheritdoc/>
    public IModel Model(Settings settings)
    {
        var (system, stock) = (LastItemProgram.Of(settings), settings.Whole(Stock));
        return system.ToModel(
            system.InTheEnd("not-oversold", state => LastItemProgram.Sold(state) <= stock),
            system.InTheEnd("one-per-order", state => LastItemProgram.First(state) <= 1),
            system.InTheEnd("told-right", state => !LastItemProgram.IsToldWrong(state)));
    }

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var (system, stock) = (LastItemProgram.Of(settings), settings.Whole(Stock));
        var space = ScheduleSpace.Of(system);
        var builder = new RunBuilder(this, settings, seed);
        var oversold = space.CountWhere(state => LastItemProgram.Sold(state) > stock);
        var doubled = space.CountWhere(state => LastItemProgram.First(state) > 1);
        builder.Fact(
            "schedules", new WholeValue((int)space.Total), Interleavings.Count(settings.Whole(Buyers), 2).Steps);
        for (var sold = 0; sold <= MostBuyers; sold++)
        {
            Count(
                builder,
                string.Create(CultureInfo.InvariantCulture, $"sold-{sold}"),
                space.CountWhere(state => LastItemProgram.Sold(state) == sold));
        }

        Count(builder, "oversold", oversold);
        Count(builder, "doubled", doubled);
        builder.Fact("order-takes", new WholeValue((int)LastItemProgram.First(AloneFirst(system))));
        var toldWrong = space.CountWhere(LastItemProgram.IsToldWrong);
        Count(builder, "told-wrong", toldWrong);
        var share = Fraction.Of(oversold, space.Total);
        builder
            .Fact(
                "oversold-share",
                new FractionValue(share),
                [new FormulaStep("The share of schedules that oversell.", $"{oversold} / {space.Total} = {share}")],
                space.Sample(Trials, new Xoshiro256(seed), state => LastItemProgram.Sold(state) > stock))
            .Verdict("not-oversold", oversold.IsZero, Share(oversold, space.Total, "sell more than there were"))
            .Verdict("one-per-order", doubled.IsZero, Share(doubled, space.Total, "take two items for one order"))
            .Verdict(
                "told-right", toldWrong.IsZero,
                Share(toldWrong, space.Total, "tell buyer A that there is none, although it has an item"));
        var run = space.ShortestWrong() is { } wrong
            ? ProgramRun.Of(system, wrong.Turns)
            : ProgramRun.InTurn(system);
        return builder.Build(run.Trace, run.Choices);
    }

    /// <summary>The end of the run in which buyer A takes both its steps first.</summary>
    private static ProgramState AloneFirst(ProgramSystem system) => ProgramRun.Of(
        system,
        Enumerable.Range(0, system.Program.Threads.Length)
            .SelectMany(buyer => Enumerable.Repeat(new Turn(buyer), 2))).Last;

    private static void Count(RunBuilder builder, string name, BigInteger count) => builder.Fact(
        name,
        new WholeValue((int)count),
        new FormulaStep("Every schedule is counted.", $"#({name}) = {count}"));

    private static string Share(BigInteger some, BigInteger all, string what) =>
        some.IsZero ? $"None of {all} schedules would {what}." : $"{some} of {all} schedules would {what}.";
}
