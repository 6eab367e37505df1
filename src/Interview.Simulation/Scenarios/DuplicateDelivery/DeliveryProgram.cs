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

    internal override IReadOnlyList<RaceInvariant> Invariants =>
        [new("exactly-once", state => CountEffects(state) == 1, "the effect isn't applied exactly once")];

    private protected override string Declarations => $"""
        marker processed
        {(Consumer == DuplicateDeliveryScenario.External ? $"counter {Column}" : $"shared {Column} = 0 in {Table}")}
        promise {Column} = 1
        """;

    private string Consumer => settings.Text(DuplicateDeliveryScenario.Consumer);

    internal long CountEffects(ProgramState state) => System.ValueOf(state, Column);

    private protected override IEnumerable<string> ListSteps(int client)
    {
        var skips = $"else \"Already processed: skips the {Message}\"";
        var check = $"read processed -> found \"\"; require found = 0 \"Not processed yet\" {skips}";
        var claim = $"begin read-committed; *insert processed \"Claims the {Message}\" {skips}";
        var apply = $"update {Column} = {Column} + 1 \"The {Effect}\"";
        var call = settings.IsOn(DuplicateDeliveryScenario.Key)
            ? $"skip \"Calls the {Provider} with an idempotency key\"; count {Column} once"
            : $"count {Column} \"Calls the {Provider}: the {Effect}\"";
        const string Mark = "insert processed or continue \"Marks it as processed\"";
        string[] steps = Consumer switch
        {
            DuplicateDeliveryScenario.MarkFirst => [check, Mark, apply],
            DuplicateDeliveryScenario.InsertFirst => [claim, apply, "commit"],
            DuplicateDeliveryScenario.External => [claim, call, "commit"],
            _ => [check, apply, Mark],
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
