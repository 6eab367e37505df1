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

    protected override string Messages => Program.MessageCount == 1 ? RedeliveryMessages : TwoMessagesMessages;

    private string RedeliveryMessages => $"""
        failure "The {Message} is marked as processed, but the {Subject} is never {Done}." when {Column} = 0
        failure "{DuplicateCause} the {Subject} is {Done} twice."
        success "{(Program.CrashStep is null ? "Without a" : "Despite this")} crash, the {Subject} is {Done} once."
        """;

    private string TwoMessagesMessages => $"""
        failure "Two {Message.Plural} get the same ID, so the second {Effect} is skipped."
        success "Each {Message} has its own ID, so the {Subject} is {Done} for both."
        """;

    private string DuplicateCause => Program switch
    {
        { SharesId: false } => $"The {Message} comes back with a new ID, and",
        { IsConcurrent: true } => "Both checks pass, and",
        _ => "After the crash,",
    };

    private Slot Actor => GetLabelSlot("actor", "worker");

    private Slot Message => GetLabelSlot("message", "message");

    private Slot Subject => GetLabelSlot("subject", "customer");

    private Slot Done => GetLabelSlot("done", "refunded");

    private Slot Effect => GetLabelSlot("effect", "refund");

    private Slot Store => GetLabelSlot("store", IsExternal ? "provider" : "balance");

    private string Column => ToIdentifier(Effect.Plural, "effects");

    private bool IsExternal =>
        HasSetting("consumer", "external-effect") || HasSetting("consumer", "claim-then-call");

    protected override string GetName(int client) => $"{Actor.Label} {RaceSelection.GetLetter(client)}";

    protected override ScenarioResult Conclude(ScenarioResult result)
    {
        if (!InvariantHolds)
        {
            return result;
        }

        if (FindWeakness() is not var (weakness, reason))
        {
            return result;
        }

        var opening = Program.MessageCount == 1 ? $"This run has one {Effect}" : $"Both {Message.Plural} count";
        return new(DesignOutcome.Lucky, $"{opening}, but {weakness}.", reason);
    }

    /// <summary>Says how a design that works in this run could fail in another, or returns null if it can't.</summary>
    private (string Weakness, string Reason)? FindWeakness()
    {
        if (HasSetting("id", "delivery"))
        {
            return ("a redelivery can take effect again", "It has a new ID, so nothing recognizes it.");
        }

        if (FailsIfConcurrent())
        {
            return (
                $"two {Actor.Plural} that race can cause {(Program.MessageCount == 1 ? "two" : "a duplicate")}",
                $"Here, {GetName(1)} doesn't start until {GetName(0)} has ended.");
        }

        if (HasSetting("consumer", "claim-then-call"))
        {
            return ("a crash right before the call would lose one", "The claim is committed, so no one tries again.");
        }

        if (IsExternal && !HasSetting("downstream-key"))
        {
            return (
                $"a crash right after the call would cause {(Program.MessageCount == 1 ? "two" : "a duplicate")}",
                $"A rollback can't undo a call to the {Store}.");
        }

        return HasSetting("id", "content")
            ? ($"a second, equal {Message} would be skipped", "A hash can't tell it from a redelivery.")
            : null;
    }

    private bool FailsIfConcurrent()
    {
        var concurrent = Settings.With([new("deliveries", "concurrent"), new("crash", "none")]).Settings;
        return !ScenarioCatalog.Find(Run.Id.Scenario)!.Run(concurrent, Run.Id.Seed).Verdicts[0].Holds;
    }
}
