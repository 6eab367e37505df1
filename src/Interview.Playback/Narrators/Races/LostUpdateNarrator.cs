using Interview.Playback.Races;
using Interview.Simulation.Scenarios.LostUpdate;

namespace Interview.Playback.Narrators.Races;

internal sealed class LostUpdateNarrator : RaceNarrator
{
    public override IReadOnlyList<Slot> Slots => [Actor, Item, Total, Store];

    protected override LostUpdateProgram Program => new(Settings) { Column = Column };

    protected override string Messages => $$"""
        failure "A saved {{Item}} is overwritten: the {{Total}} ends at {{Sign}}{{{Column}}}, not {{Sign}}{Saved}."
        success "The {{Store}} counts every {{Item}}, and the {{Total}} ends at {{Sign}}{{{Column}}}."
        """;

    private Slot Actor => GetLabelSlot("actor", "client");

    private Slot Item => GetLabelSlot("item", "update");

    private Slot Total => GetLabelSlot("total", "counter");

    private Slot Store => GetLabelSlot("store", "database");

    /// <summary>If each update is worth a dollar, as in "one-dollar refund", the total is in dollars, too.</summary>
    private string Sign => Item.Text.StartsWith("one-dollar ", StringComparison.Ordinal) ? "$" : "";

    private string Column => ToIdentifier(Total.Text, "total");

    protected override string GetName(int client) => $"{Actor.Label} {RaceSelection.GetLetter(client)}";
}
