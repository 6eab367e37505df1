using System.Globalization;
using Interview.Simulation.Programs;
using Interview.Simulation.Races;

namespace Interview.Simulation.Scenarios.DuplicateDelivery;

/// <summary>The same message delivered twice to one kind of consumer.</summary>
/// <remarks>
/// If the first delivery crashes, exactly one redelivery follows, and it runs alone. A crash rolls back an open
/// transaction, but doesn't undo external effects.
/// </remarks>
public sealed class DeliveryProgram(Settings settings) : RaceProgram
{
    public string Table { get; init; } = "balance";

    /// <summary>The column or counter that says how often the effect was applied.</summary>
    public string Column { get; init; } = "refunds";

    public string Message { get; init; } = "message";

    /// <summary>The external service that applies the effect, if any.</summary>
    public string Provider { get; init; } = "provider";

    /// <summary>The effect, as a clause that follows "the".</summary>
    public string Effect { get; init; } = "customer is refunded";

    public override int ClientCount => 2;

    public bool IsConcurrent =>
        settings.Text(DuplicateDeliveryScenario.Deliveries) == DuplicateDeliveryScenario.Concurrent
        && CrashStep is null;

    /// <summary>How many steps the first worker takes before it crashes, or null if it doesn't crash.</summary>
    public int? CrashStep =>
        int.TryParse(settings.Text(DuplicateDeliveryScenario.CrashPoint)[^1..], CultureInfo.InvariantCulture, out var n)
            ? n
            : null;

    /// <summary>How many messages the two deliveries carry. After a crash, the second is always a redelivery.</summary>
    public int MessageCount =>
        settings.Text(DuplicateDeliveryScenario.Deliveries) == DuplicateDeliveryScenario.TwoMessages
        && CrashStep is null
            ? 2
            : 1;

    /// <summary>Whether the two deliveries have the same ID.</summary>
    public bool SharesId => settings.Text(DuplicateDeliveryScenario.IdScope) switch
    {
        DuplicateDeliveryScenario.PerDelivery => false,
        DuplicateDeliveryScenario.PerContent => true,
        _ => MessageCount == 1,
    };

    internal override IReadOnlyList<RaceInvariant> Invariants =>
        [new("exactly-once", state => CountEffects(state) == MessageCount, "the effect isn't applied exactly once")];

    private protected override string Declarations => $"""
        {(SharesId ? "marker processed" : "marker id_1 in processed\nmarker id_2 in processed")}
        {(IsExternal ? $"counter {Column}" : $"shared {Column} = 0 in {Table}")}
        promise {Column} = {MessageCount}
        """;

    private string Consumer => settings.Text(DuplicateDeliveryScenario.Consumer);

    /// <summary>Whether the effect is a call to another service, which no rollback undoes.</summary>
    private bool IsExternal => Consumer is DuplicateDeliveryScenario.External or DuplicateDeliveryScenario.ClaimFirst;

    /// <summary>The provider ignores a second call only if it has the same key as the first.</summary>
    private string Call => (settings.IsOn(DuplicateDeliveryScenario.Key), SharesId) switch
    {
        (true, true) => $"skip \"Calls the {Provider} with an idempotency key\"; count {Column} once",
        (true, false) => $"count {Column} \"Calls the {Provider} with a new key: the {Effect}\"",
        _ => $"count {Column} \"Calls the {Provider}: the {Effect}\"",
    };

    internal long CountEffects(ProgramState state) => System.ValueOf(state, Column);

    private protected override IEnumerable<string> ListSteps(int client)
    {
        var skips = $"else \"Already processed: skips the {Message}\"";
        var id = SharesId ? "processed" : $"id_{client + 1}";
        var check = $"read {id} -> found \"\"; require found = 0 \"Not processed yet\" {skips}";
        var claim = $"*insert {id} \"Claims the {Message}\" {skips}";
        var apply = $"update {Column} = {Column} + 1 \"The {Effect}\"";
        var mark = $"insert {id} or continue \"Marks it as processed\"";
        string[] steps = Consumer switch
        {
            DuplicateDeliveryScenario.MarkFirst => [check, mark, apply],
            DuplicateDeliveryScenario.InsertFirst => [$"begin read-committed; {claim}", apply, "commit"],
            DuplicateDeliveryScenario.External => [$"begin read-committed; {claim}", Call, "commit"],
            DuplicateDeliveryScenario.ClaimFirst => [claim, Call],
            _ => [check, apply, mark],
        };
        if (client == 0 && CrashStep is { } crashStep)
        {
            return [.. steps.Take(crashStep), "crash"];
        }

        if (client == 1 && !IsConcurrent)
        {
            return [$"after A; {steps[0]}", .. steps[1..]];
        }

        return steps;
    }
}
