using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Clusters;

internal sealed class LastItemNarrator : ClientProgramNarrator
{
    private readonly HashSet<string> _served = new(StringComparer.Ordinal);
    private int _sold;

    protected override string Role => Actor.Label;

    protected override string Stage => $"{ClientRow} / Database";

    protected override Moment Opening => CreateStep(
        null,
        $"{Prose.FormatCount(RemainingStock, "ticket is", "tickets are")} left, "
            + $"and {Clients.Length} buyers want one each.",
        "Their requests arrive at the same time.",
        $"Database: {RemainingStock} left");

    protected override string Conclusion => IsKept
        ? "Each order gets at most one ticket, and no ticket is sold twice, however the steps interleave."
        : GetFact("oversold") > 0
            ? $"You oversell in {DescribeOrderings("oversold")}."
            : "An idempotency key would let the database recognize the retry.";

    private int RemainingStock => GetInt("stock") - _sold;

    public override IReadOnlyList<Slot> Slots => [Actor, Item, Verb, Refusal, Failure];

    private Slot Actor => GetSlot("actor", "buyer");

    private Slot Item => GetSlot("item", "ticket");

    private Slot Verb => GetSlot("verb", "buy");

    private Slot Refusal => GetSlot("refusal", "sold out");

    private Slot Failure => GetSlot("failure", "you sell more tickets than you have");

    public override ScenarioResult Summarize() => new(
        GetOutcome(),
        Verdict.Invariant.Name switch
        {
            _ when IsKept => $"No interleaving hands out {Item.WithArticle} twice, or gives one {Actor} two.",
            "not-oversold" => $"{Failure.Label} in {DescribeOrderings("oversold")}.",
            "one-per-order" => $"A retry {Verb.ThirdPerson} a second {Item} in {DescribeOrderings("doubled")}.",
            _ => $"{Prose.Capitalize(Actor.WithArticle)} who got {Item.WithArticle} retries, "
                + $"and is told that it's {Refusal}.",
        },
        Settings.Text("style") switch
        {
            "guarded-update" when Item.IsDefault => "UPDATE … SET qty = qty − 1 [style|WHERE qty ≥ 1]",
            "guarded-update" => "The check and the write are [style|one atomic step]",
            "for-update" => "[style|The row lock] lasts from the check to the write",
            "lost-reply" => "[style|Without a key], a retry looks like a new request",
            "lost-reply-with-key" => "[style|The idempotency key] identifies the retry",
            _ => $"[buyers|{Clients.Length} {Actor.Plural}] can pass the check, with "
                + $"[stock|{Item.FormatCount(GetInt("stock"))}] left",
        },
        CreateFigure("Interleavings", "schedules"),
        CreateFigure("With overselling", "oversold"),
        CreateFigure("With a double order", "doubled"));

    protected override bool IsNarrated(RunEvent runEvent) =>
        base.IsNarrated(runEvent) || runEvent.Kind == TraceEventKind.Drop;

    protected override IEnumerable<Moment> NarrateEvent(RunEvent runEvent, string who, string node)
    {
        if (runEvent.Kind == TraceEventKind.Drop)
        {
            yield return CreateStep(
                runEvent,
                $"The reply to {who} gets lost.",
                $"{who} can't tell whether the order went through, so it will retry.",
                $"Database -x {node}: ok", $"{node}: no reply");
        }
        else if (runEvent["qty"] is not null)
        {
            yield return NarrateSale(runEvent, who, node);
        }
        else if (runEvent.Mentions("is false"))
        {
            yield return NarrateRejection(runEvent, who, node);
        }
        else
        {
            yield return CreateStep(
                runEvent,
                $"{who} checks: {Prose.FormatCount(RemainingStock, "ticket is", "tickets are")} left.",
                runEvent.Mentions("locks")
                    ? "It also locks the row, so that stays true."
                    : "That's true now, but it may not stay true.",
                $"Database -> {node}: {RemainingStock} left", $"{node}: sees {RemainingStock}");
        }
    }

    private Moment NarrateSale(RunEvent runEvent, string who, string node)
    {
        _sold++;
        var (happens, why, has) = (!_served.Add(who), RemainingStock < 0) switch
        {
            (true, _) => (
                $"{who} sends its order again, and buys a second ticket.",
                "The database can't tell a retry from a new order.",
                $"2 {Item.Plural}!"),
            (_, true) => (
                $"{who} buys a ticket that's already sold.",
                "Its check was right when it ran, and it doesn't check again.",
                Item.WithArticle),
            _ => ($"{who} buys a ticket.", $"That leaves {RemainingStock}.", Item.WithArticle),
        };
        return CreateStep(
            runEvent,
            happens,
            why,
            $"{node} -> Database: {Verb} 1",
            $"Database: {RemainingStock} left{MarkWrong(RemainingStock < 0)}",
            $"{node}: has {has}");
    }

    private Moment NarrateRejection(RunEvent runEvent, string who, string node)
    {
        var (happens, why, shown) = (runEvent.Mentions("key = 0 is false"), _served.Contains(who)) switch
        {
            (true, _) => (
                $"{who} sends its order again, and the database recognizes the key.",
                "It returns the original response and sells nothing.",
                $"has {Item.WithArticle}"),
            (_, true) => (
                $"{who} sends its order again, and is told that it's sold out.",
                $"{who} already has a ticket, but the database treats the retry as a new order.",
                $"has one, told \"{Refusal.Label}\"!"),
            _ => ($"{who} finds none left.", "Its check runs after the last sale.", $"\"{Refusal.Label}\""),
        };
        return CreateStep(runEvent, happens, why, $"{node} -> Database: {Verb} 1", $"{node}: {shown}");
    }
}
