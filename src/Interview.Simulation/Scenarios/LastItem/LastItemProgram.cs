using Interview.Simulation.Programs;
using Interview.Simulation.Races;

namespace Interview.Simulation.Scenarios.LastItem;

/// <summary>Buyers that each want one item of a small stock.</summary>
/// <remarks>
/// With a lost reply, buyer A doesn't learn that its first attempt succeeded, and sends the same order again. Taken
/// then counts A's items, and Confirmed says whether its retry succeeded. If buyers ignore the row count, the stock no
/// longer says how many items were sold, so a counter does.
/// </remarks>
public sealed class LastItemProgram(Settings settings) : RaceProgram
{
    public string Table { get; init; } = "tickets";

    public string TakeLabel { get; init; } = "Buys one";

    /// <summary>What a buyer is told if nothing is left, in lowercase.</summary>
    public string Refusal { get; init; } = "sold out";

    public string RefusalLabel { get; init; } = "Sold out";

    public override int ClientCount => settings.Whole(LastItemScenario.Buyers);

    /// <summary>The level of a transaction around all of a buyer's steps, or null if there's none.</summary>
    public string? Level => Style switch
    {
        LastItemScenario.LostReply or LastItemScenario.LostReplyWithKey => null,
        LastItemScenario.ForUpdate => IsolationSetting.GetLevel(settings) ?? "read-committed",
        _ => IsolationSetting.GetLevel(settings),
    };

    /// <summary>Whether a buyer confirms the order even if its guarded update changed no row.</summary>
    public bool IgnoresRowCount => Style == LastItemScenario.Guard && !settings.IsOn(LastItemScenario.RowCount);

    internal override IReadOnlyList<RaceInvariant> Invariants =>
    [
        new("not-oversold", state => !IsOversold(state), "more items are sold than were in stock"),
        new("one-per-order", state => System.ValueOf(state, "Taken") <= 1, "one order takes two items"),
        new("told-right", state => !IsWronglyRejected(state), "buyer A has an item, but is told that it's sold out"),
    ];

    private protected override string Declarations => $"""
        shared qty = {Stock} in {Table}
        {(Style == LastItemScenario.LostReplyWithKey ? "marker processed" : "")}
        {(IgnoresRowCount ? "counter sold" : "")}
        counter Taken hidden
        counter Confirmed hidden
        promise qty >= 0 and Taken <= 1{StylePromise}
        noun timing
        """;

    private string StylePromise => Style switch
    {
        LastItemScenario.LostReply => " and Taken = Confirmed",
        _ when IgnoresRowCount => $" and sold <= {Stock}",
        _ => "",
    };

    private string Style => settings.Text(LastItemScenario.Style);

    private int Stock => settings.Whole(LastItemScenario.Stock);

    internal long GetStock(ProgramState state) => System.ValueOf(state, "qty");

    internal long CountSold(ProgramState state) =>
        IgnoresRowCount ? System.ValueOf(state, "sold") : Stock - GetStock(state);

    internal bool IsOversold(ProgramState state) => CountSold(state) > Stock;

    internal override long MeasureDamage(ProgramState state) => CountSold(state) + System.ValueOf(state, "Taken");

    private protected override IEnumerable<string> ListSteps(int client)
    {
        var begin = Level is null ? "" : $"begin {Level}; ";
        var commit = Level is null ? "" : "\ncommit";
        var check = $"\"Sees {{seen}} left\"; require seen >= 1 else \"{RefusalLabel}\"";
        var decrement = $"update qty = qty - 1 \"{TakeLabel}\"{commit}";
        const string Guard = "update qty = qty - 1 when qty >= 1";
        var guarded = $"{Guard} \"{TakeLabel}\" else \"0 rows: {Refusal}\"";
        var ignored = $"{Guard} or continue \"{TakeLabel}\" else \"0 rows, but no error\"";
        var keyed = "begin read-committed; *insert processed \"\" else \"Known key: rolls back, and confirms\"; "
            + $"{guarded}; commit \"\"; count Taken";
        const string LosesReply = "skip \"The reply is lost, so it retries\"";
        return Style switch
        {
            LastItemScenario.CheckFirst => [$"{begin}read qty -> seen {check}", decrement],
            LastItemScenario.ForUpdate => [$"{begin}*read qty -> seen for update {check}", decrement],
            _ when IgnoresRowCount => [$"{begin}*{ignored}{commit}; count sold \"Confirms the order\""],
            LastItemScenario.Guard => [$"{begin}*{guarded}{commit}"],

            // In the remaining styles, only the first client loses its reply and retries.
            _ when client > 0 => [guarded],
            LastItemScenario.LostReply =>
                [$"{guarded}; count Taken; {LosesReply}", $"{guarded}; count Taken; count Confirmed"],
            _ => [$"{keyed}; {LosesReply}", keyed],
        };
    }

    private bool IsWronglyRejected(ProgramState state) => Style == LastItemScenario.LostReply
        && System.ValueOf(state, "Taken") == 1
        && System.ValueOf(state, "Confirmed") == 0;
}
