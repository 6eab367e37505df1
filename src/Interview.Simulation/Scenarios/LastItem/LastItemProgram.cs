using Interview.Simulation.Programs;

namespace Interview.Simulation.Scenarios.LastItem;

/// <summary>Buyers that each want one item of a small stock.</summary>
/// <remarks>
/// A buyer checks that qty >= 1 and sets qty = qty - 1, and sold counts these decrements. In the variants with a lost
/// reply, buyer A doesn't learn that its first attempt succeeded, and sends the same order again.
/// </remarks>
public static class LastItemProgram
{
    private const string Guarded = "update qty = qty - 1 when qty >= 1; update sold = sold + 1";

    // The positions of the shared variables, in the order in which Build declares them.
    private const int SoldIndex = 1;
    private const int FirstIndex = 2;
    private const int KeyIndex = 3;

    internal static ProgramSystem Build(Settings settings)
    {
        var stock = settings.Whole(LastItemScenario.Stock);
        var style = settings.Text(LastItemScenario.Style);
        var program = ProgramText.Parse(
            FormattableString.Invariant($"shared qty = {stock}\nshared sold = 0\nshared first = 0\nshared key = 0\n")
            + "promise qty >= 0 and first <= 1",
            settings.Whole(LastItemScenario.Buyers),
            buyer => GetLevel(settings) is { } level
                ? $"begin {level}; {Steps(style, isFirst: buyer == 0)}; commit"
                : Steps(style, isFirst: buyer == 0));
        return new ProgramSystem(program, broken: state => DescribeViolation(state, stock))
        {
            Replies = happened => Reply(style, happened),
            AlsoKeeps = state => !IsWronglyRejected(state),
        };
    }

    /// <summary>Returns the level of a transaction around all of a buyer's steps, or null if there's none.</summary>
    public static string? GetLevel(Settings settings) => settings.Text(LastItemScenario.Style) switch
    {
        LastItemScenario.LostReply or LastItemScenario.LostReplyWithKey => null,
        LastItemScenario.ForUpdate => IsolationSetting.GetLevel(settings) ?? "read-committed",
        _ => IsolationSetting.GetLevel(settings),
    };

    internal static long Sold(ProgramState state) => state.Values[SoldIndex];

    /// <summary>Returns how many times buyer A's single order was fulfilled.</summary>
    internal static long First(ProgramState state) => state.Values[FirstIndex];

    /// <summary>Determines whether buyer A got an item, but its retry was told that the item is sold out.</summary>
    internal static bool IsWronglyRejected(ProgramState state) =>
        First(state) == 1 && state.Threads[0].End == ThreadEnd.NoRow && !HasIdempotencyKey(state);

    private static bool HasIdempotencyKey(ProgramState state) => state.Values[KeyIndex] != 0;

    private static string Steps(string style, bool isFirst)
    {
        // Only the items that buyer A takes are counted separately.
        var countForA = isFirst ? "; update first = first + 1" : string.Empty;
        return style switch
        {
            LastItemScenario.Guard => $"{Guarded}{countForA}\nskip",
            LastItemScenario.ForUpdate =>
                "read qty -> q for update; require q >= 1\n"
                + $"update qty = qty - 1; update sold = sold + 1{countForA}",
            LastItemScenario.LostReply when isFirst => $"{Guarded}{countForA}\n{Guarded}{countForA}",
            LastItemScenario.LostReplyWithKey when isFirst =>
                "begin read-committed; update key = 1 when key = 0; update qty = qty - 1 when qty >= 1; "
                + $"update sold = sold + 1{countForA}; commit\nupdate key = 1 when key = 0; {Guarded}{countForA}",
            LastItemScenario.LostReply or LastItemScenario.LostReplyWithKey => $"{Guarded}\nskip",
            _ => $"read qty -> q; require q >= 1\nupdate qty = qty - 1; update sold = sold + 1{countForA}",
        };
    }

    private static ThreadReply? Reply(string style, Happening happened)
    {
        var isFirst = happened.Thread == 0;
        var end = happened.After.Threads[happened.Thread].End;
        return (style, happened.Step, end) switch
        {
            (LastItemScenario.LostReply or LastItemScenario.LostReplyWithKey, 0, ThreadEnd.None) when isFirst =>
                new("The reply to A is lost: A can't tell whether it has an item.", IsLost: true),
            (LastItemScenario.LostReplyWithKey, 1, ThreadEnd.NoRow) when isFirst =>
                new("A learns that this order has been served: it has its item."),
            (_, _, ThreadEnd.NoRow or ThreadEnd.CheckFailed) =>
                new($"{(char)('A' + happened.Thread)} is told that it's sold out."),
            _ => null,
        };
    }

    private static string DescribeViolation(ProgramState state, int stock)
    {
        if (Sold(state) > stock)
        {
            return FormattableString.Invariant($"{Sold(state)} items are sold, and the stock was {stock}.");
        }

        if (First(state) > 1)
        {
            return FormattableString.Invariant($"Buyer A has ordered 1 item, and has {First(state)}.");
        }

        return "Buyer A has its item, and is told that it's sold out.";
    }
}
