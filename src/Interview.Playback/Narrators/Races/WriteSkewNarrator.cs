using Interview.Playback.Races;
using Interview.Simulation.Scenarios.WriteSkew;

namespace Interview.Playback.Narrators.Races;

internal sealed class WriteSkewNarrator : RaceNarrator
{
    public override IReadOnlyList<Slot> Slots => [Actor, Item, Row, Before, After, Success, Failure];

    protected override WriteSkewProgram Program => new(Settings)
    {
        Table = ToIdentifier(Item.Plural, "items"),
        Column = ToIdentifier(Before.Text, "active"),
        Before = Before.Text,
        After = After.Text,
        SuccessLabel = Success.Label,
        Failure = Failure.Text,
        FailureLabel = Failure.Label,
    };

    protected override string Messages => $"""
        failure "Each {Actor} changes a different {Row}, and no {Item} is left {Before}."
        success "One {Item} always stays {Before}, and nothing is aborted."
        """;

    private Slot Actor => GetLabelSlot("actor", "doctor");

    private Slot Item => GetLabelSlot("item", "doctor");

    private Slot Row => GetLabelSlot("row", "row");

    private Slot Before => GetLabelSlot("before", "on call");

    private Slot After => GetLabelSlot("after", "off call");

    private Slot Success => GetLabelSlot("success", "goes home");

    private Slot Failure => GetLabelSlot("failure", "stays");

    protected override string GetName(int client) => $"{Actor.Label} {RaceSelection.GetLetter(client)}";
}
