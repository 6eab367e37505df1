using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.StaleLeader;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Clusters;

internal sealed class StaleLeaderNarrator : ClusterSceneNarrator
{
    public override IReadOnlyList<Slot> Slots => [Item, OldValue, NewValue];

    protected override string[] Hues => [OldValue.Text, NewValue.Text];

    protected override string FailureText => "no answer";

    protected override string Stage => $"Reader | Writer / S1 (leader) | {JoinRow(Minority.Skip(1).Concat(Majority))}";

    /// <summary>Stops before the election. Whether S1 still leads after it is what a question may ask.</summary>
    protected override int StartMoments => 1;

    private string[] Minority => HasSetting("n", "5") ? ["S1", "S4"] : ["S1"];

    private string[] Majority => HasSetting("n", "5") ? ["S2", "S3", "S5"] : ["S2", "S3"];

    private Slot Item => GetSlot("item", "value");

    private Slot OldValue => GetSlot("old-value", "old");

    private Slot NewValue => GetSlot("new-value", "new");

    public override ScenarioResult Summarize()
    {
        var model = StaleLeaderModel.Of(Settings);
        var isRefused = model.Answer == StaleLeaderModel.NoAnswer;
        var read = $"[read-at|Read at {FormatMs(model.ReadAt)}]";
        var leaseEnd = model.LeaseEndsAt is { } end ? $"At {FormatMs(end)}" : "Never";
        var isSafe = GetLocalReadsEnd(model) <= model.ElectedAt;
        return new ScenarioResult(
            JudgeDesign(isSafe),
            model switch
            {
                { IsStale: true, UsesLease: true } => $"S1's lease outlasts the election, so it serves a stale {Item}.",
                { IsStale: true } => $"The old leader answers from memory, and returns an overwritten {Item}.",
                _ when isRefused && isSafe => "The old leader doesn't answer, rather than risk a stale read.",
                _ when isRefused => "The old leader doesn't answer now, but an earlier read could be stale.",
                { NewIsCommitted: true } when isSafe => $"The partition has healed, so this read gets the new {Item}.",
                { NewIsCommitted: true } => "This read is only fresh because the partition has already healed.",
                _ when isSafe => $"This read gets the old {Item}, which is fine: the new one isn't saved yet.",
                _ => $"This read is only fresh because the new {Item} isn't saved yet.",
            },
            model switch
            {
                { UsesLease: true, IsHealed: false } when isRefused || model.IsStale =>
                    $"{FormatMs(decimal.Floor(model.LocalTime))} on S1's clock {(isRefused ? "≥" : "<")} "
                    + $"[lease-length|{model.Lease} ms lease]",
                _ when isRefused => "S1 can't reach [read|a majority] to confirm that it leads",
                { IsHealed: true, NewIsCommitted: true } => $"{read} ≥ healed at {FormatMs(model.HealsAt)}",
                _ => $"{read} {(model.IsStale ? "≥" : "<")} write at {FormatMs(model.CommittedAt)}",
            },
            new KeyFigure("S1's lease ends", model.UsesLease ? leaseEnd : "No lease"),
            new KeyFigure("S2 is elected", $"At {FormatMs(model.ElectedAt)}"),
            new KeyFigure($"New {Item} is saved", $"At {FormatMs(model.CommittedAt)}"))
        {
            Time = Narrate("").Deciding,
        };
    }

    protected override StepScene DrawSteps(Situation situation)
    {
        var model = StaleLeaderModel.Of(Settings);
        var end = 1.2 * Math.Max(model.ReadAt, model.CommittedAt);
        return CreateScene(situation) with
        {
            IntervalChart = new(
                end,
                model.ReadAt,
                $"Read at {FormatMs(model.ReadAt)}",
                new("S1 answers alone", 0, (double)GetLocalReadsEnd(model), Hue: model.UsesLease ? 2 : 0),
                new("S2 leads", model.ElectedAt, end, Hue: 4),
                new($"New {Item} saved", model.CommittedAt, end, Hue: 1)),
        };
    }

    protected override IEnumerable<Moment> BuildMoments() => Events.Select(runEvent => runEvent switch
    {
        { Kind: TraceEventKind.Partition } => CreateStep(
            runEvent,
            $"S1 leads the cluster, and gets cut off from {Prose.FormatList(Majority)}.",
            $"It doesn't notice. {Rule}",
            $"{JoinNames([.. Minority, .. Majority])}: {OldValue}",
            $"cut Reader, {JoinNames(Minority)} | Writer, {JoinNames(Majority)}"),
        _ when runEvent["role"] == "leader" => CreateStep(
            runEvent,
            $"After {GetInt("timeout")} ms without a heartbeat, {Prose.FormatList(Majority)} elect S2.",
            "Now there are two leaders, but only S2 has a majority.",
            $"{JoinNames(Majority[1..])} -> S2: vote", "S2 (leader)"),
        _ when runEvent["role"] == "follower" => CreateStep(
            runEvent,
            $"After {Prose.FormatTime(runEvent.Seconds)}, the network heals, and S1 steps down.",
            "A heartbeat from S2 tells it about the newer term.",
            "heal", "S2 -> S1: heartbeat", "S1 (follower)"),
        { Kind: TraceEventKind.Return, Lane: "writer" } => CreateStep(
            runEvent,
            $"At {Prose.FormatTime(runEvent.Seconds)}, a client saves a new {Item}.",
            "It's on a majority, so it's committed.",
            $"Writer -> S2: {NewValue}", $"S2 -> {JoinNames(Majority[1..])}: {NewValue}",
            $"{JoinNames(Majority)}: {NewValue}", "Writer: saved"),
        { Kind: TraceEventKind.Return or TraceEventKind.Violation, Lane: "reader" } =>
            WithVerdict(NarrateRead(runEvent)),
        _ => null,
    }).OfType<Moment>();

    private string Rule => Settings.Text("read") switch
    {
        "local" => "It answers reads from its memory.",
        "read-index" => "Before it answers a read, a majority has to confirm that it's still the leader.",
        _ => $"Its lease lets it answer reads for {GetInt("lease-length")} ms, by its own clock.",
    };

    private static string FormatMs(decimal milliseconds) => $"{Prose.FormatNumber((double)milliseconds)} ms";

    /// <summary>When S1 stops answering reads without asking the other servers.</summary>
    private static decimal GetLocalReadsEnd(StaleLeaderModel model) => model switch
    {
        { Mode: StaleLeaderScenario.ReadIndex } => 0,
        { UsesLease: true, LeaseEndsAt: { } end } => Math.Min(end, model.HealsAt),
        _ => model.HealsAt,
    };

    private Moment NarrateRead(RunEvent runEvent)
    {
        var asks = $"At {Prose.FormatTime(runEvent.Seconds)}, a client asks S1, and";
        return Run.Find("answer")!.Value.Text switch
        {
            "no answer" => CreateStep(
                runEvent,
                $"{asks} gets no answer.",
                HasSetting("read", "read-index")
                    ? "No majority confirms that S1 is still the leader. Not answering beats a stale read."
                    : "Its lease has expired. Not answering beats a stale read.",
                "Reader -> S1: read",
                HasSetting("read", "read-index") ? $"S1 -x {JoinNames(Majority)}: still leader?" : "",
                "Reader: no answer"),
            "new value" => CreateStep(
                runEvent,
                $"{asks} gets the new {Item}.",
                "S1 has stepped down, and forwards the read to S2.",
                "Reader -> S1: read", "S1 -> S2: read", $"S2 -> Reader: {NewValue}", $"Reader: sees {NewValue}"),
            _ => CreateStep(
                runEvent,
                $"{asks} gets the old {Item}.",
                InvariantHolds
                    ? "That's correct, because nothing newer has been saved yet."
                    : "S1 still thinks it's the leader, and has never heard of the write.",
                "Reader -> S1: read", $"S1 -> Reader: {OldValue}", $"Reader: sees {OldValue}{MarkWrong(!InvariantHolds)}"),
        };
    }
}
