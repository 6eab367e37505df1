using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.ContinuousBatching;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

/// <summary>
/// Lanes for the queue and each slot. Unlike other lanes, these are to scale: the clock is in seconds.
/// </summary>
internal sealed class ContinuousBatchingNarrator : Narrator
{
    private const int QueueLane = 0;
    private const int FirstSlotLane = 1;

    private BatchSchedule Schedule => field ??= new BatchSchedule(Settings);

    public override ScenarioResult Summarize() => new(
        JudgeDesign(isSafe: HasSetting("batching", "continuous")),
        DescribeResult(),
        $"{Prose.FormatNumber(Schedule.Tokens)} tokens ÷ ([slots|{Schedule.Slots} slots] × "
            + $"{Prose.FormatNumber(Schedule.Steps)} steps) {Equation.FormatPercent(GetFact("used"))} used",
        new KeyFigure("Slot utilization", Prose.FormatPercent(GetFact("used"))),
        CreateFigure("Longest wait", "longest-wait"),
        CreateFigure("Total time", "done"));

    public override StageScene Draw(Situation situation)
    {
        var picture =
            new LanesScene([.. Run.Trace.Lanes.Select(lane => lane.Id)]) { End = ToSeconds(Schedule.Steps) };
        foreach (var (number, request) in Schedule.Requests.Index())
        {
            var next = Schedule.Requests.Skip(number + 1)
                .FirstOrDefault(batchedRequest => batchedRequest.Slot == request.Slot);
            picture.Bars.Add(new Bar(
                FirstSlotLane + request.Slot,
                ToSeconds(request.Start),
                ToSeconds(request.End),
                $"request {number + 1}|{number + 1}",
                Hue: request.IsLong ? 2 : 4,
                SceneStyle.Filled));
            if (next?.Start > request.End)
            {
                picture.Bars.Add(new Bar(
                    FirstSlotLane + request.Slot,
                    ToSeconds(request.End),
                    ToSeconds(next.Start),
                    "empty, while others wait|empty",
                    Look: SceneStyle.Wrong));
            }
        }

        picture.Bars.AddRange(BuildQueueBars());
        picture.Ticks.AddRange(
            Schedule.Requests.Select(request => request.Start).Append(Schedule.Steps).Distinct()
                .Select(step => new Tick(ToSeconds(step), $"{Prose.FormatNumber(ToSeconds(step))} s")));
        return picture;
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var firstDoneAt = ToSeconds(Math.Min(GetInt("short"), GetInt("long")));
        yield return NarrateAt(
            firstDoneAt / 2,
            $"{Schedule.Requests.Length} requests are waiting, and the model runs {Schedule.Slots} at a time.",
            $"One response in {Schedule.Slots} has {Prose.FormatNumber(GetInt("long"))} tokens, and the others "
            + $"have {Prose.FormatNumber(GetInt("short"))}.");
        yield return NarrateAt(
            firstDoneAt - 0.001,
            $"After {Prose.FormatTime(firstDoneAt)}, the first response is complete.",
            HasSetting("batching", "static")
                ? "The next batch only starts when this one is done."
                : "A waiting request can take its slot in the next step.");
        yield return NarrateAt(
            ToSeconds(Schedule.Steps),
            $"All responses are complete after {Prose.FormatTime(GetFact("done"))}.",
            DescribeResult());
    }

    private string DescribeResult()
    {
        if (!InvariantHolds)
        {
            var wasted = Prose.FormatCount(Schedule.Wasted, "token");
            return $"A batch waits for its longest response, so empty slots waste room for {wasted}.";
        }

        if (!HasSetting("batching", "static"))
        {
            return "No slot sits empty while a request waits.";
        }

        return GetInt("batches") == 1
            ? "No request waits, but only because they all fit in one batch."
            : "No slot sits empty, but only because all responses are the same length.";
    }

    /// <summary>The queue length between consecutive request starts.</summary>
    private IEnumerable<Bar> BuildQueueBars()
    {
        var starts = Schedule.Requests.Select(request => request.Start).Distinct().Order().ToList();
        return starts.Zip(starts.Skip(1), (from, to) =>
        {
            var count = Schedule.Requests.Count(request => request.Start > from);
            var text = $"{Prose.FormatCount(count, "request waits", "requests wait")}|{count} waiting|{count}";
            return new Bar(QueueLane, ToSeconds(from), ToSeconds(to), text, Look: SceneStyle.Paused);
        });
    }

    private static double ToSeconds(int steps) => steps * BatchSchedule.SecondsPerStep;
}
