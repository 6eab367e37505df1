using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.Pbs;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Clusters;

internal sealed class PbsNarrator : ReplicasNarrator
{
    private const int ChartColumns = 8;

    protected override string Stage => $"Writer | Reader / {JoinRow(Replicas)}";

    private PbsModel Model => PbsModel.Of(Settings);

    private string FreshPercent => Model.CanMiss ? Prose.Capitalize(Prose.FormatChance(GetFact("within-k"))) : "100%";

    private string FreshText => GetInt("k") == 1 ? "the latest version" : $"one of the {GetInt("k")} latest versions";

    private bool NeedsInstantCopies => Model is { CanMiss: false, System.Overlap.Value: <= 0 };

    private bool IsUpperBound => Model is { Versions: > 1, Spreading: not null, CanMiss: true };

    public override ScenarioResult Summarize() => new(
        JudgeDesign(isSafe: !NeedsInstantCopies),
        DescribeResult(),
        $"[w|W {GetInt("w")}] + [r|R {GetInt("r")}] " + Model switch
        {
            { System.Overlap.Value: > 0 } => $"> N {GetInt("n")}, so the quorums overlap",
            { Spreading: null } => $"≤ N {GetInt("n")}, and [spreads|the write doesn't spread]",
            { CanMiss: false } => $"≤ N {GetInt("n")}, but copies arrive instantly",
            _ => $"≤ N {GetInt("n")}, read [read-delay|{Prose.FormatNumber(Model.ReadMs)} ms] after the write",
        },
        new KeyFigure("Fresh reads", FreshPercent),
        new KeyFigure("Target", Prose.FormatPercent(Model.Target)),
        new KeyFigure("Average copy delay", HasSetting("spreads") ? $"{GetInt("delay")} ms" : "No copies"))
    {
        Hint = IsUpperBound
            ? "These odds are an upper bound: older versions have spread further."
            : "Press Play to follow one read.",
    };

    protected override StepScene DrawSteps(Situation situation)
    {
        var step = Math.Max(1, GetInt("delay"));
        var delays = Enumerable.Range(0, ChartColumns).Select(index => index * step).Prepend(Model.ReadMs);
        var columns = delays.Distinct().Take(ChartColumns).Order().Select(CreateColumn);
        var caption = $"Stale reads (target: at most {Prose.FormatPercent(1 - Model.Target)})";
        return CreateScene(situation) with
        {
            ColumnChart = new(caption, [.. columns]) { FillsStage = true, AxisLabel = "Read delay, in ms" },
        };
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var stores = Events.Where(runEvent => runEvent["version"] == "new").ToArray();
        var first = GetLanes(stores.Where(runEvent => runEvent.Kind == TraceEventKind.Receive));
        var later = GetLanes(stores.Where(runEvent => runEvent.Kind != TraceEventKind.Receive));
        var answers = GetReplies("reader");
        yield return CreateStep(
            null,
            $"{Prose.FormatCount(GetInt("n"), "replica holds", "replicas hold")} the old version.",
            $"A write waits for {Prose.FormatCount(GetInt("w"), "confirmation")}, "
                + $"and a read for {Prose.FormatCount(GetInt("r"), "answer")}.",
            $"{JoinNames(Replicas)}: old");
        yield return CreateStep(
            Events.First(runEvent => runEvent.Event.Name == "is done"),
            $"{Prose.FormatList(first, "stores", "store")} the new version, and the writer sees \"saved\".",
            DescribeCopying(),
            BuildWriteActions(first, "saved"));
        var readDelayMs = GetInt("read-delay");
        var readTime = readDelayMs == 0 ? "Right after that" : $"{Prose.FormatTime(readDelayMs / 1000.0)} later";
        yield return CreateStep(
            Events[answers[0].Cause!.Number - 1],
            $"{readTime}, the reader asks {Prose.FormatList(GetSenders(answers))}.",
            later.Length > 0
                ? $"By now, a copy has reached {Prose.FormatList(later)}."
                : "It picks at random, and can't tell which replicas have the write.",
            [
                $"{JoinNames(later)}: new", $"outline has the write: {JoinNames([.. first, .. later])}",
                .. BuildReadActions("Reader", answers),
            ]);
        yield return NarrateEnding(answers);
    }

    private string DescribeResult()
    {
        if (Model.CanMiss)
        {
            var chance = Prose.FormatChance(1 - GetFact("within-k"));
            var stale = IsUpperBound && char.IsAsciiDigit(chance[0]) ? $"Up to {chance}" : Prose.Capitalize(chance);
            var cause = GetInt("k") == 1
                ? "they only ask replicas that the write hasn't reached"
                : $"their replicas have none of the last {GetInt("k")} writes";
            return InvariantHolds
                ? $"{stale} of reads are stale, which meets the target."
                : $"{stale} of reads are stale: {cause}.";
        }

        return NeedsInstantCopies
            ? "Every read gets the latest saved version, but only because copying takes no time."
            : "Every read gets the latest saved version.";
    }

    private string DescribeCopying()
    {
        if (!HasSetting("spreads") || GetInt("n") == 1)
        {
            return "No other replica gets a copy.";
        }

        if (GetInt("delay") == 0)
        {
            return "Copies reach the other replicas immediately.";
        }

        return $"A copy takes {Prose.FormatNumber(GetInt("delay"))} ms to reach another replica, on average.";
    }

    private Moment NarrateEnding(RunEvent[] answers)
    {
        var isFresh = IsFresh(answers);
        var version = isFresh ? "new" : "old";
        var verdict = InvariantHolds ? "Reads find a recent write often enough" : "Reads miss recent writes too often";
        return CreateStep(
            null,
            $"{FreshPercent} of reads like this get {FreshText}.",
            $"This one gets the {version} version. {verdict} for your target of {Prose.FormatPercent(Model.Target)}.",
            BuildReplyActions("Reader", answers, isWrong: !InvariantHolds && !isFresh));
    }

    private ColumnChart.Column CreateColumn(int delayMs)
    {
        var fresh = Model.CanMiss ? Model.ChanceAt(delayMs, Model.Versions) : 1;
        var percent = 100 * (1 - fresh);
        var isCurrent = delayMs == Model.ReadMs;
        var decimals = percent < 1 ? 2 : 1;
        var text = Model.CanMiss && percent < 0.1 ? "<0.1" : Prose.FormatNumber(Math.Round(percent, decimals));
        return new(Prose.FormatNumber(delayMs), percent, $"{text}%", isCurrent)
        {
            MeetsTarget = isCurrent ? InvariantHolds : fresh >= Model.Target,
        };
    }
}
