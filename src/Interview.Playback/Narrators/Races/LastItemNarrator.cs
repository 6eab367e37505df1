using Interview.Playback.Drawing;
using Interview.Playback.Races;
using Interview.Simulation.Races;
using Interview.Simulation.Scenarios.LastItem;

namespace Interview.Playback.Narrators.Races;

internal sealed class LastItemNarrator : RaceNarrator
{
    public override IReadOnlyList<Slot> Slots => [Actor, Item, Verb, Refusal, Failure];

    protected override int ClientCount => GetInt("buyers");

    protected override string Declarations => $"""
        shared qty = {GetInt("stock")} in {ToIdentifier(Item.Plural, "stock")}
        {(HasSetting("style", "lost-reply-with-key") ? "marker processed" : "")}
        counter Taken hidden
        counter Confirmed hidden
        promise qty >= 0 and Taken <= 1{(HasSetting("style", "lost-reply") ? " and Taken = Confirmed" : "")}
        noun timing
        failure "{Failure.Label}." when qty < 0
        failure "{GetName(0)}'s retry {Verb.ThirdPerson} a second {Item}." when Taken = 2
        failure "{GetName(0)} got {Item.WithArticle}, but its retry is told that it's {Refusal}."
        success "No {Item} is handed out twice, and no {Actor} gets two."
        """;

    protected override string Remark =>
        LastItemProgram.GetLevel(Settings) is null && !HasSetting("isolation", "default")
            ? "The isolation setting doesn't apply to a lost reply, which runs at PostgreSQL's Read Committed."
            : "";

    private Slot Actor => GetLabelSlot("actor", "buyer");

    private Slot Item => GetLabelSlot("item", "ticket");

    private Slot Verb => GetLabelSlot("verb", "buy");

    private Slot Refusal => GetLabelSlot("refusal", "sold out");

    private Slot Failure => GetLabelSlot("failure", "you sell more tickets than you have");

    protected override string GetName(int client) => $"{Actor.Label} {RaceSelection.GetLetter(client)}";

    protected override IEnumerable<string> ListSteps(int client)
    {
        var level = LastItemProgram.GetLevel(Settings);
        var begin = level is null ? "" : $"begin {level}; ";
        var commit = level is null ? "" : "\ncommit";
        var takeLabel = $"\"{Prose.Capitalize(Verb.ThirdPerson)} one\"";
        var check = $"\"Sees {{seen}} left\"; require seen >= 1 else \"{Refusal.Label}\"";
        var decrement = $"update qty = qty - 1 {takeLabel}{commit}";
        var guarded = $"update qty = qty - 1 when qty >= 1 {takeLabel} else \"0 rows: {Refusal}\"";
        var keyed = "begin read-committed; *insert processed \"\" else \"Known key: rolls back, and confirms\"; "
            + $"{guarded}; commit \"\"; count Taken";
        const string LosesReply = "skip \"The reply is lost, so it retries\"";
        return Settings.Text("style") switch
        {
            "check-then-decrement" => [$"{begin}read qty -> seen {check}", decrement],
            "for-update" => [$"{begin}*read qty -> seen for update {check}", decrement],
            "guarded-update" => [$"{begin}*{guarded}", commit],

            // In the remaining styles, only the first client loses its reply and retries.
            _ when client > 0 => [guarded, ""],
            "lost-reply" => [$"{guarded}; count Taken; {LosesReply}", $"{guarded}; count Taken; count Confirmed"],
            _ => [$"{keyed}; {LosesReply}", keyed],
        };
    }

    protected override ScenarioResult Conclude(ScenarioResult result)
    {
        if (HasSetting("style", "check-then-decrement") && View.Race.Outcome == RaceOutcome.Works)
        {
            return new(
                DesignOutcome.Lucky,
                $"This only works because there's {Item.WithArticle} for every {Actor}.",
                $"With fewer {Item.Plural} than {Actor.Plural}, every check can still pass.");
        }

        return result;
    }
}
