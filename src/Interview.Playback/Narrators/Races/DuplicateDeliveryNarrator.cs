using Interview.Playback.Races;
using Interview.Playback.Runs;

namespace Interview.Playback.Narrators.Races;

internal sealed class DuplicateDeliveryNarrator : RaceNarrator
{
    public override IReadOnlyList<Slot> Slots => [Actor, Message, Subject, Done, Effect, Store];

    protected override int ClientCount => 2;

    protected override string Declarations => $"""
        marker processed
        {EffectDeclaration}
        promise {Column} = 1
        failure "The {Message} is marked as processed, but the {Subject} is never {Done}." when {Column} = 0
        failure "{(IsConcurrent ? "Both checks pass, and" : "After the crash,")} the {Subject} is {Done} twice."
        success "{(CrashStep is null ? "Without a crash" : "Despite this crash")}, the {Subject} is {Done} once."
        """;

    protected override bool MatchesModel => IsConcurrent;

    protected override double? Interleavings => IsConcurrent ? base.Interleavings : null;

    private Slot Actor => GetLabelSlot("actor", "worker");

    private Slot Message => GetLabelSlot("message", "message");

    private Slot Subject => GetLabelSlot("subject", "customer");

    private Slot Done => GetLabelSlot("done", "refunded");

    private Slot Effect => GetLabelSlot("effect", "refund");

    private Slot Store => GetLabelSlot("store", IsExternal ? "provider" : "balance");

    private string Column => ToIdentifier(Effect.Plural, "effects");

    private string EffectDeclaration =>
        IsExternal ? $"counter {Column}" : $"shared {Column} = 0 in {ToIdentifier(Store.Text, "totals")}";

    private bool IsExternal => HasSetting("consumer", "external-effect");

    private bool IsConcurrent => HasSetting("deliveries", "concurrent") && CrashStep is null;

    /// <summary>How many steps the first worker takes before it crashes, or null if it doesn't crash.</summary>
    private int? CrashStep => ScenarioPageUrl.ParseNumber(Settings.Text("crash").Split('-')[^1]);

    protected override string GetName(int client) => $"{Actor.Label} {RaceSelection.GetLetter(client)}";

    protected override IEnumerable<string> ListSteps(int client)
    {
        var skips = $"else \"Already processed: skips the {Message}\"";
        var check = $"read processed -> found \"\"; require found = 0 \"Not processed yet\" {skips}";
        var claim = $"begin read-committed; *insert processed \"Claims the {Message}\" {skips}";
        var apply = $"update {Column} = {Column} + 1 \"The {Subject} is {Done}\"";
        var call = HasSetting("downstream-key")
            ? $"skip \"Calls the {Store} with an idempotency key\"; count {Column} once"
            : $"count {Column} \"Calls the {Store}: the {Subject} is {Done}\"";
        const string Mark = "insert processed or continue \"Marks it as processed\"";
        string[] steps = Settings.Text("consumer") switch
        {
            "mark-then-effect" => [check, Mark, apply],
            "insert-first" when CrashStep is not null => [claim, apply, "commit"],
            "insert-first" => [claim, $"{apply}\ncommit"],
            "external-effect" => [claim, call, "commit"],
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

    protected override ScenarioResult Conclude(ScenarioResult result)
    {
        if (!InvariantHolds)
        {
            return result;
        }

        if (GetFact("twice") > 0)
        {
            return new(
                DesignOutcome.Lucky,
                $"This run has one {Effect}, but two {Actor.Plural} that race can cause two.",
                $"Here, {GetName(1)} doesn't start until {GetName(0)} has ended.");
        }

        if (IsExternal && !HasSetting("downstream-key"))
        {
            return new(
                DesignOutcome.Lucky,
                $"This run has one {Effect}, but a crash right after the call would cause two.",
                $"A rollback can't undo a call to the {Store}.");
        }

        return result;
    }
}
