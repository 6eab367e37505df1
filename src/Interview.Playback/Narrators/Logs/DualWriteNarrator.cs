using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Questions.Stories;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Logs;

internal sealed class DualWriteNarrator : LogsNarrator
{
    protected override string[] Hues => [Item.Text, "event", Effect.Text];

    protected override string Stage =>
        $"{Producer.Label}{(HasRelay ? " | Relay" : "")} / Database | Broker | {Consumer.Label}";

    private bool HasRelay => HasSetting("order", "outbox") || HasSetting("order", "cdc");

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
        var ending = NarrateEnding(GetFact("row") > 0, (int)GetFact("effects"));
        return new(
            GetOutcome(GetFact("row") == 0),
            ending.Happens,
            ending.Why.TrimEnd('.'),
            CreateFigure("User saved", "row"),
            new("Events delivered", $"{GetFact("deliveries")}"),
            new("Emails sent", $"{GetFact("effects")}"));
    }

    protected override IEnumerable<Moment> BuildMoments() =>
    [
        CreateStep(
            null,
            "A new user signs up.",
            "The service has to save the user, and get an event to the broker.",
            $"{Producer.Label}: saves {Item.WithArticle}",
            $"{Consumer.Label}: no {Effect}"),
        .. Events.Select(NarrateEvent).OfType<Moment>(),
        NarrateEnding(GetFact("row") > 0, (int)GetFact("effects")),
    ];

    private Moment? NarrateEvent(RunEvent runEvent) => runEvent switch
    {
        { Lane: "database", Kind: TraceEventKind.Receive, Cause.Lane: "service" } => CreateStep(
            runEvent,
            HasSetting("order", "outbox")
                ? "It saves the user and the event in one transaction."
                : "It saves the user.",
            HasSetting("order", "cdc")
                ? "That's committed, so it's in the database's log, which a relay reads."
                : "That's committed.",
            $"{Producer.Label} -> Database: {Item}",
            FormatCells("Database", HasSetting("order", "outbox") ? [Item.Text, "event"] : [Item.Text])),
        { Lane: "broker", Kind: TraceEventKind.Receive } => CreateStep(
            runEvent,
            $"The {runEvent.Cause!.Lane} publishes the event.",
            "Once it's in the broker, it will be delivered.",
            $"{GetNode(runEvent.Cause.Lane)} up", $"{GetNode(runEvent.Cause.Lane)} -> Broker: event",
            FormatCells(
                "Broker",
                GetEvents(TraceEventKind.Receive, "broker").Where(stored => stored.Number <= runEvent.Number)
                    .Select(_ => "event"))),
        { Kind: TraceEventKind.Crash } => CreateStep(
            runEvent,
            $"The {runEvent.Lane} crashes.",
            runEvent.Lane == "relay"
                ? "It hasn't recorded that it published the event."
                : "Whatever it had only in memory is gone.",
            $"{GetNode(runEvent.Lane)} down",
            $"{GetNode(runEvent.Lane)}: crashed{(runEvent.Lane == "relay" ? " after publishing" : "")}"),
        _ => null,
    };

    private Moment NarrateEnding(bool isSaved, int emails) => (isSaved, emails) switch
    {
        (false, 0) => CreateStep(
            null,
            $"The request fails: there's no {Item}, and no {Effect}.",
            "Nothing was written, so it's safe to try again.",
            $"Database: no {Item}",
            "Broker: no event"),
        (false, _) => CreateStep(
            null,
            $"There's {Effect.WithArticle} for {Item.WithArticle} that was never saved.",
            "No transaction covers both the broker and the database.",
            FormatCells(Consumer.Label, [Effect.Text]), FormatCells("Database", [$"_{Item}!"], "missing!")),
        (_, 0) => CreateStep(
            null,
            $"The {Item} is saved, but the event is lost, so there's no {Effect}.",
            "No transaction covers both the database and the broker.",
            FormatCells("Broker", ["_event!"], "missing!")),
        (_, 1) => CreateStep(
            null,
            $"The {Item} is saved, and there's exactly one {Effect}.",
            GetFact("deliveries") > 1 ? "The event arrives twice, and is deduplicated by ID."
                : HasRelay ? $"One commit covers both the {Item} and the event."
                : "This time, no crash came between the two writes.",
            $"Broker -> {Consumer.Label}: event",
            FormatCells(Consumer.Label, [Effect.Text])),
        _ => CreateStep(
            null,
            $"The {Item} is saved once, but there are two {Effect.Plural}.",
            "The relay publishes twice, and nothing deduplicates.",
            $"Broker -> {Consumer.Label}: event",
            FormatCells(Consumer.Label, [Effect.Text, $"{Effect}!"], "twice!")),
    };

    private string GetNode(string lane) => lane == "relay" ? "Relay" : Producer.Label;
}
