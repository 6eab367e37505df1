using Interview.Playback.Races;
using Interview.Simulation.Scenarios.OutboxRelay;

namespace Interview.Playback.Narrators.Races;

internal sealed class OutboxRelayNarrator : RaceNarrator
{
    public override IReadOnlyList<Slot> Slots => [Actor, Item];

    protected override OutboxRelayProgram Program => new(Settings) { Events = Item.Plural };

    /// <summary>A broken promise shows the first failure that applies, so the last one is the default.</summary>
    protected override string Messages => $"""
        failure "The {Actor} skips {Item.WithArticle} that commits late." when published < {Program.EventCount}
        failure "A payment's later {Item} reaches the broker first."
        warning "No {Item} is lost, but the crash causes duplicates." when duplicates > 0
        success "{SuccessText}."
        """;

    protected override string Remark => HasSetting("relay", "by-key")
        ? $"The outbox is partitioned by payment, and you see {GetName(0)}'s partition."
        : "";

    private string SuccessText =>
        Program.IsPolling ? $"Every committed {Item} is published" : $"The payment's {Item.Plural} stay in order";

    private Slot Actor => GetLabelSlot("actor", "relay");

    private Slot Item => GetLabelSlot("item", "event");

    protected override string GetName(int client)
    {
        if (Program.IsPolling)
        {
            return client == Program.EventCount ? Actor.Label : $"T{client + 1}";
        }

        return $"{Actor.Label} {RaceSelection.GetLetter(client)}";
    }

    protected override ScenarioResult Conclude(ScenarioResult result)
    {
        if (InvariantHolds && HasSetting("crash"))
        {
            return new(
                DesignOutcome.Holds,
                $"Despite the crash, every {Item} arrives at least once.",
                "Consumers have to drop the duplicates.");
        }

        return result;
    }
}
