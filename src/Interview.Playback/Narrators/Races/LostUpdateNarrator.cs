using Interview.Playback.Races;
using Interview.Simulation.Scenarios.LostUpdate;

namespace Interview.Playback.Narrators.Races;

internal sealed class LostUpdateNarrator : RaceNarrator
{
    public override IReadOnlyList<Slot> Slots => [Actor, Item, Total, Store];

    protected override LostUpdateProgram Program => new(Settings) { Column = Column };

    protected override string Messages => $$"""
        failure "A saved {{Item}} is overwritten: the {{Total}} ends at {{{Column}}}, not {Saved}."
        success "The {{Store}} counts every {{Item}}, and the {{Total}} ends at {{{Column}}}."
        """;

    private Slot Actor => GetLabelSlot("actor", "client");

    private Slot Item => GetLabelSlot("item", "update");

    private Slot Total => GetLabelSlot("total", "counter");

    private Slot Store => GetLabelSlot("store", "database");

    private string Column => ToIdentifier(Total.Text, "total");

    protected override string GetName(int client) => $"{Actor.Label} {RaceSelection.GetLetter(client)}";
}
