using Interview.Playback.Races;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.DuplicateDelivery;

namespace Interview.Playback.Narrators.Races;

internal sealed class DuplicateDeliveryNarrator : RaceNarrator
{
    public override IReadOnlyList<Slot> Slots => [Actor, Message, Subject, Done, Effect, Store];

    protected override DeliveryProgram Program => new(Settings)
    {
        Table = ToIdentifier(Store.Text, "totals"),
        Column = Column,
        Message = Message.Text,
        Provider = Store.Text,
        Effect = $"{Subject} is {Done}",
    };

    protected override string Messages => $"""
        failure "The {Message} is marked as processed, but the {Subject} is never {Done}." when {Column} = 0
        failure "{(Program.IsConcurrent ? "Both checks pass, and" : "After the crash,")} the {Subject} is {Done} twice."
        success "{(Program.CrashStep is null ? "Without a" : "Despite this")} crash, the {Subject} is {Done} once."
        """;

    private Slot Actor => GetLabelSlot("actor", "worker");

    private Slot Message => GetLabelSlot("message", "message");

    private Slot Subject => GetLabelSlot("subject", "customer");

    private Slot Done => GetLabelSlot("done", "refunded");

    private Slot Effect => GetLabelSlot("effect", "refund");

    private Slot Store => GetLabelSlot("store", IsExternal ? "provider" : "balance");

    private string Column => ToIdentifier(Effect.Plural, "effects");

    private bool IsExternal => HasSetting("consumer", "external-effect");

    protected override string GetName(int client) => $"{Actor.Label} {RaceSelection.GetLetter(client)}";

    protected override ScenarioResult Conclude(ScenarioResult result)
    {
        if (!InvariantHolds)
        {
            return result;
        }

        if (FailsIfConcurrent())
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

    private bool FailsIfConcurrent()
    {
        var concurrent = Settings.With([new("deliveries", "concurrent"), new("crash", "none")]).Settings;
        return !ScenarioCatalog.Find(Run.Id.Scenario)!.Run(concurrent, Run.Id.Seed).Verdicts[0].Holds;
    }
}
