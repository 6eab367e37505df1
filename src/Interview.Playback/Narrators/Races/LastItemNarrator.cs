using Interview.Playback.Drawing;
using Interview.Playback.Races;
using Interview.Simulation.Races;
using Interview.Simulation.Scenarios.LastItem;

namespace Interview.Playback.Narrators.Races;

internal sealed class LastItemNarrator : RaceNarrator
{
    public override IReadOnlyList<Slot> Slots => [Actor, Item, Verb, Refusal, Failure];

    protected override LastItemProgram Program => new(Settings)
    {
        Table = ToIdentifier(Item.Plural, "stock"),
        TakeLabel = $"{Prose.Capitalize(Verb.ThirdPerson)} one",
        Refusal = Refusal.Text,
        RefusalLabel = Refusal.Label,
    };

    protected override string Messages => $"""
        failure "{Failure.Label}." when qty < 0
        failure "{GetName(0)}'s retry {Verb.ThirdPerson} a second {Item}." when Taken = 2
        failure "{OtherFailure}."
        success "No {Item} is handed out twice, and no {Actor} gets two."
        """;

    protected override string Remark =>
        Program.Level is null && !HasSetting("isolation", "default")
            ? "The isolation setting doesn't apply to a lost reply, which runs at PostgreSQL's Read Committed."
            : "";

    private string OtherFailure => Program.IgnoresRowCount
        ? $"An UPDATE changes no row, and {Failure} anyway"
        : $"{GetName(0)} got {Item.WithArticle}, but its retry is told that it's {Refusal}";

    private Slot Actor => GetLabelSlot("actor", "buyer");

    private Slot Item => GetLabelSlot("item", "ticket");

    private Slot Verb => GetLabelSlot("verb", "buy");

    private Slot Refusal => GetLabelSlot("refusal", "sold out");

    private Slot Failure => GetLabelSlot("failure", "you sell more tickets than you have");

    protected override string GetName(int client) => $"{Actor.Label} {RaceSelection.GetLetter(client)}";

    protected override ScenarioResult Conclude(ScenarioResult result)
    {
        if (HasSetting("style", "check-then-decrement") && View.Race.Outcome == RaceOutcome.Works)
        {
            return new(
                DesignOutcome.Lucky,
                $"This only works because there's {Item.WithArticle} for every {Actor}.",
                $"With fewer {Item.Plural} than {Actor.Plural}, every check can still pass.");
        }

        if (Program.IgnoresRowCount && View.Race.Outcome == RaceOutcome.Works)
        {
            return new(
                DesignOutcome.Lucky,
                $"This only works because there's {Item.WithArticle} for every {Actor}.",
                "An UPDATE that changes no row isn't an error, so you have to check the row count.");
        }

        return result;
    }
}
