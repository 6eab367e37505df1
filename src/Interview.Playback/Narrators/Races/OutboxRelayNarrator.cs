using Interview.Playback.Races;

namespace Interview.Playback.Narrators.Races;

internal sealed class OutboxRelayNarrator : RaceNarrator
{
    public override IReadOnlyList<Slot> Slots => [Actor, Item];

    /// <summary>When polling, each transaction is a client, and the relay is the last one.</summary>
    protected override int ClientCount => IsPolling ? EventCount + 1 : EventCount;

    /// <summary>A broken promise shows the first failure that applies, so the last one is the default.</summary>
    protected override string Declarations => $"""
        queue outbox = {(IsPolling ? 0 : EventCount)}
        promise published = {EventCount}{(IsPolling ? "" : " and reordered = 0")}
        noun timing
        failure "The {Actor} skips {Item.WithArticle} that commits late." when published < {EventCount}
        failure "A payment's later {Item} reaches the broker first."
        warning "No {Item} is lost, but the crash causes duplicates." when duplicates > 0
        success "{SuccessText}."
        """;

    /// <summary>These steps differ from those of the scenario's model, so its runs can't be replayed.</summary>
    protected override bool MatchesModel => false;

    protected override double? Interleavings => GetFact(IsPolling ? "commit-orders" : "orders");

    protected override string Remark => HasSetting("relay", "by-key")
        ? $"The outbox is partitioned by payment, and you see {GetName(0)}'s partition."
        : "";

    private bool IsPolling => Settings.Text("relay") is not ("shared" or "by-key");

    private int EventCount => GetInt(IsPolling ? "transactions" : "relays");

    private string SuccessText =>
        IsPolling ? $"Every committed {Item} is published" : $"The payment's {Item.Plural} stay in order";

    private Slot Actor => GetLabelSlot("actor", "relay");

    private Slot Item => GetLabelSlot("item", "event");

    protected override string GetName(int client)
    {
        if (IsPolling)
        {
            return client == EventCount ? Actor.Label : $"T{client + 1}";
        }

        return $"{Actor.Label} {RaceSelection.GetLetter(client)}";
    }

    protected override IEnumerable<string> ListSteps(int client)
    {
        if (IsPolling)
        {
            return client == EventCount ? ListPolls() : ["begin read-committed; append", "commit"];
        }

        if (client > 0 && HasSetting("relay", "by-key"))
        {
            return ["skip \"Reads only its own partition\"", $"skip \"Publishes other payments' {Item.Plural}\""];
        }

        var claim = $"begin read-committed; claim {(HasSetting("relay", "shared") ? 1 : EventCount)}";

        // Quoted text replaces a statement's description on its card, so "" leaves the commit without one.
        const string Finish = "publish; delete; commit \"\"";
        return client == 0 && HasSetting("crash") ? [claim, "publish; restart", claim, Finish] : [claim, Finish];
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

    /// <summary>The relay polls once at any time, and again after every commit.</summary>
    private string[] ListPolls()
    {
        // A leading * highlights the statement on its card.
        var poll = HasSetting("relay", "by-number") ? "poll by id" : $"*poll by {Settings.Text("relay")}";
        var waits = Enumerable.Range(0, EventCount).Select(client => $"after {RaceSelection.GetLetter(client)}; ");
        var pollAnyTime = $"{poll}; publish";
        var pollAfterCommits = $"{string.Concat(waits)}{poll}; publish";
        return HasSetting("crash")
            ? [pollAnyTime, $"{pollAfterCommits}; restart", pollAnyTime]
            : [pollAnyTime, pollAfterCommits];
    }
}
