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

    /// <summary>Stops before the election, because a question may ask whether S1 still leads after it.</summary>
    protected override int StartMoments => 1;

    private string[] Minority => HasSetting("n", "5") ? ["S1", "S4"] : ["S1"];

    private string[] Majority => HasSetting("n", "5") ? ["S2", "S3", "S5"] : ["S2", "S3"];

    private Slot Item => GetSlot("item", "value");

    private Slot OldValue => GetSlot("old-value", "old");

    private Slot NewValue => GetSlot("new-value", "new");

    public override ScenarioResult Summarize()
    {
        var model = StaleLeaderModel.Of(Settings);
        var leaseEnd = model.LeaseEndsAt is { } end ? $"At {FormatMs(end)}" : "Never";
        var isSafe = GetLocalReadsEnd(model) <= model.ElectedAt;
        return new ScenarioResult(
            JudgeDesign(isSafe),
            DescribeResult(model, isSafe),
            FormatFormula(model),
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

    protected override IEnumerable<Moment> BuildMoments()
    {
        foreach (var runEvent in Events)
        {
            if (runEvent.Kind == TraceEventKind.Partition)
            {
                yield return NarratePartition(runEvent);
            }
            else if (runEvent["role"] == "leader")
            {
                yield return NarrateElection(runEvent);
            }
            else if (runEvent["role"] == "follower")
            {
                yield return NarrateHeal(runEvent);
            }
            else if (runEvent is { Kind: TraceEventKind.Return, Lane: "writer" })
            {
                yield return NarrateWrite(runEvent);
            }
            else if (runEvent is { Kind: TraceEventKind.Return or TraceEventKind.Violation, Lane: "reader" })
            {
                yield return WithVerdict(NarrateRead(runEvent));
            }
        }
    }

    private string DescribeResult(StaleLeaderModel model, bool isSafe)
    {
        if (model.IsStale)
        {
            return model.UsesLease
                ? $"S1's lease outlasts the election, so it serves a stale {Item}."
                : $"The old leader answers from memory, and returns an overwritten {Item}.";
        }

        if (model.Answer == StaleLeaderModel.NoAnswer)
        {
            return isSafe
                ? "The old leader doesn't answer, rather than risk a stale read."
                : "The old leader doesn't answer now, but an earlier read could be stale.";
        }

        if (model.NewIsCommitted)
        {
            return isSafe
                ? $"The partition has healed, so this read gets the new {Item}."
                : "This read is only fresh because the partition has already healed.";
        }

        return isSafe
            ? $"This read gets the old {Item}, which is fine: the new one isn't saved yet."
            : $"This read is only fresh because the new {Item} isn't saved yet.";
    }

    private static string FormatFormula(StaleLeaderModel model)
    {
        var isRefused = model.Answer == StaleLeaderModel.NoAnswer;
        var reliesOnLease = model.UsesLease && !model.IsHealed;
        if (reliesOnLease && (isRefused || model.IsStale))
        {
            var leaseSign = isRefused ? "≥" : "<";
            return $"{FormatMs(decimal.Floor(model.LocalTime))} on S1's clock {leaseSign} "
                + $"[lease-length|{model.Lease} ms lease]";
        }

        if (isRefused)
        {
            return "S1 can't reach [read|a majority] to confirm that it leads";
        }

        var read = $"[read-at|Read at {FormatMs(model.ReadAt)}]";
        if (model.IsHealed && model.NewIsCommitted)
        {
            return $"{read} ≥ healed at {FormatMs(model.HealsAt)}";
        }

        var writeSign = model.IsStale ? "≥" : "<";
        return $"{read} {writeSign} write at {FormatMs(model.CommittedAt)}";
    }

    private Moment NarratePartition(RunEvent runEvent) => CreateStep(
        runEvent,
        $"S1 leads the cluster, and gets cut off from {Prose.FormatList(Majority)}.",
        $"It doesn't notice. {Rule}",
        $"{JoinNames([.. Minority, .. Majority])}: {OldValue}",
        $"cut Reader, {JoinNames(Minority)} | Writer, {JoinNames(Majority)}");

    private Moment NarrateElection(RunEvent runEvent) => CreateStep(
        runEvent,
        $"After {GetInt("timeout")} ms without a heartbeat, {Prose.FormatList(Majority)} elect S2.",
        "Now there are two leaders, but only S2 has a majority.",
        $"{JoinNames(Majority[1..])} -> S2: vote", "S2 (leader)");

    private static Moment NarrateHeal(RunEvent runEvent) => CreateStep(
        runEvent,
        $"After {Prose.FormatTime(runEvent.Seconds)}, the network heals, and S1 steps down.",
        "A heartbeat from S2 tells it about the newer term.",
        "heal", "S2 -> S1: heartbeat", "S1 (follower)");

    private Moment NarrateWrite(RunEvent runEvent) => CreateStep(
        runEvent,
        $"At {Prose.FormatTime(runEvent.Seconds)}, a client saves a new {Item}.",
        "It's on a majority, so it's committed.",
        $"Writer -> S2: {NewValue}", $"S2 -> {JoinNames(Majority[1..])}: {NewValue}",
        $"{JoinNames(Majority)}: {NewValue}", "Writer: saved");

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
            "no answer" when HasSetting("read", "read-index") => CreateStep(
                runEvent,
                $"{asks} gets no answer.",
                "No majority confirms that S1 is still the leader. Not answering beats a stale read.",
                "Reader -> S1: read", $"S1 -x {JoinNames(Majority)}: still leader?", "Reader: no answer"),
            "no answer" => CreateStep(
                runEvent,
                $"{asks} gets no answer.",
                "Its lease has expired. Not answering beats a stale read.",
                "Reader -> S1: read", "Reader: no answer"),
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
                "Reader -> S1: read",
                $"S1 -> Reader: {OldValue}",
                $"Reader: sees {OldValue}{MarkWrong(!InvariantHolds)}"),
        };
    }
}
