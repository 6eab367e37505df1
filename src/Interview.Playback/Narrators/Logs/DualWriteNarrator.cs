using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Questions.Stories;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Logs;

internal sealed class DualWriteNarrator : SnapshotsNarrator
{
    protected override string[] Hues => [Item.Text, "event", Effect.Text];

    protected override string Stage => HasRelay
        ? $"{Producer.Label} / Database | Relay | Broker | {Consumer.Label}"
        : $"{Producer.Label} / Database | Broker | {Consumer.Label}";

    private bool HasRelay => HasSetting("order", "outbox") || HasSetting("order", "cdc");

    private bool MarksFirst => HasRelay && HasSetting("mark-first");

    private bool IsSafe => HasRelay && !MarksFirst && HasSetting("dedup");

    public override IReadOnlyList<Slot> Slots => [Producer, Item, Consumer, Effect];

    private Slot Producer => GetSlot("producer", "user service");

    private Slot Item => GetSlot("item", "user");

    private Slot Consumer => GetSlot("consumer", "email service");

    private Slot Effect => GetSlot("effect", "email");

    public override IEnumerable<string>? ListSteeredCells(StateChange change) => change switch
    {
        ("row", "none") => [],
        ("row", _) => HasSetting("order", "outbox") ? [Item.Text, "event"] : [Item.Text],
        ("events", _) => Enumerable.Repeat("event", ParseCount(change.Value)),
        ("emails", _) => Enumerable.Repeat(Effect.Text, ParseCount(change.Value)),
        _ => null,
    };

    /// <summary>The model has a relay even when the settings don't use one.</summary>
    public override StageScene DrawSteered(SteeredRun run, Situation steps) =>
        base.DrawSteered(run, steps with { Stage = Rows });

    public override ScenarioResult Summarize()
    {
        var ending = NarrateEnding(GetFact("row") > 0, (int)GetFact("effects")).Moment;
        return new(
            JudgeDesign(isSafe: IsSafe, hasFailedOperation: GetFact("row") == 0),
            ending.Happens,
            ending.Why.TrimEnd('.'),
            CreateFigure("User saved", "row"),
            new("Events delivered", $"{GetFact("deliveries")}"),
            new("Emails sent", $"{GetFact("effects")}"));
    }

    protected override IEnumerable<Snapshot> BuildSnapshots() =>
    [
        .. Events.Select(NarrateEvent).OfType<Snapshot>(),
        NarrateEnding(GetFact("row") > 0, (int)GetFact("effects")),
    ];

    private Snapshot? NarrateEvent(RunEvent runEvent) => runEvent switch
    {
        { Lane: "database", Kind: TraceEventKind.Receive, Cause.Lane: "service" } => NarrateSave(runEvent),
        { Lane: "broker", Kind: TraceEventKind.Receive } => NarratePublish(runEvent),
        { Lane: "service", Kind: TraceEventKind.Crash } => CreateSnapshot(
            runEvent,
            InvariantHolds || HasRelay ? "Crash" : "Crash before the second write",
            "The service crashes.",
            "Whatever it had only in memory is gone.",
            $"{Producer.Label} down",
            $"{Producer.Label}: crashes"),
        { Lane: "relay", Kind: TraceEventKind.Crash } when MarksFirst => CreateSnapshot(
            runEvent,
            "Mark it as done, and crash",
            "The relay marks the event as done, and crashes before publishing it.",
            "After a restart, it finds nothing left to publish.",
            "Database -> Relay: event",
            "Relay: marks, crashes",
            FormatCells("Database", [Item.Text])),
        _ => null,
    };

    private Snapshot NarrateSave(RunEvent saved)
    {
        var eventRecord = HasSetting("order", "cdc") ? "a log entry" : "an outbox row";
        return CreateSnapshot(
            saved,
            HasRelay ? $"Save, with {eventRecord}" : $"Save the {Item}",
            "The service saves a new user.",
            HasRelay ? "The same commit stores the event, for a relay to publish." : "That's committed.",
            $"{Producer.Label}: commits",
            $"{Producer.Label} -> Database: {Item}",
            FormatCells("Database", HasRelay ? [Item.Text, "event"] : [Item.Text]));
    }

    private Snapshot NarratePublish(RunEvent stored)
    {
        var sender = HasRelay ? "Relay" : Producer.Label;
        var count = GetEvents(TraceEventKind.Receive, "broker").Count(earlier => earlier.Number <= stored.Number);
        var crashes = count < GetFact("deliveries");
        return CreateSnapshot(
            stored,
            count == 1 ? "Publish the event" : "Restart, publish again",
            $"The {stored.Cause!.Lane} publishes the event.",
            crashes ? "It crashes before it can record that." : "Once it's in the broker, it will be delivered.",
            HasRelay ? "Database -> Relay: event" : "",
            $"{sender}: {(crashes ? "sends, crashes" : "sends")}",
            $"{sender} -> Broker: event",
            FormatCells("Broker", Enumerable.Repeat("event", count)));
    }

    private Snapshot NarrateEnding(bool isSaved, int emails)
    {
        var (caption, happens, why) = (isSaved, emails) switch
        {
            (false, 0) => (
                "Nothing is written",
                $"The request fails before either write: there's no {Item}, and no {Effect}.",
                "Nothing was written, so it's safe to try again."),
            (false, _) => (
                "The event is delivered anyway",
                $"There's {Effect.WithArticle} for {Item.WithArticle} that was never saved.",
                "No transaction covers both writes."),
            (_, 0) => (
                "Nothing ever publishes the event",
                $"The {Item} is saved, but the event is lost, so there's no {Effect}.",
                MarksFirst ? "The relay let go of it before the broker had it." : "No transaction covers both writes."),
            (_, > 1) => (
                "Both take effect",
                $"The {Item} is saved once, but there are two {Effect.Plural}.",
                "The relay publishes twice, and nothing deduplicates."),
            _ => DescribeSingleEffect(),
        };
        return CreateSnapshot(
            null,
            caption,
            happens,
            why,
            emails > 0 ? $"Broker -> {Consumer.Label}: event" : FormatCount("Broker", "event", 0),
            FormatCount("Database", Item.Text, isSaved ? 1 : 0),
            FormatCount(Consumer.Label, Effect.Text, emails));
    }

    private (string Caption, string Happens, string Why) DescribeSingleEffect()
    {
        var once = $"The {Item} is saved, and there's exactly one {Effect}.";
        if (!HasRelay)
        {
            return ("Deliver it", "Both writes succeed, but only because no crash came between them.", once);
        }

        if (GetFact("deliveries") > 1)
        {
            return ("Skip the repeat", once, "The event arrives twice, and is deduplicated by ID.");
        }

        if (IsSafe)
        {
            return ("Deliver it", once, $"One commit covers both the {Item} and the event.");
        }

        return (
            "Deliver it",
            $"There's one {Effect}, but only because the relay doesn't crash.",
            MarksFirst
                ? "It marks the event as done before the broker has it."
                : "A relay can publish twice, and nothing deduplicates.");
    }

    private string FormatCount(string node, string item, int count) => count switch
    {
        0 => FormatCells(node, [], $"no {item}{MarkWrong(!InvariantHolds)}"),
        1 => FormatCells(node, [item]),
        _ => FormatCells(node, [item, $"{item}!"], "!"),
    };
}
