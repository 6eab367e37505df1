using Interview.Playback.Drawing;
using Interview.Simulation.Scenarios.UniqueIds;
using Interview.Simulation.Traces;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

/// <summary>Draws a server's clock as it steps back, above the Snowflake IDs that are made from it.</summary>
internal sealed class ClockIdsNarrator : PhasesNarrator
{
    private const int ClockLane = 0;
    private const int IdLane = 1;
    private const int ChangeMs = UniqueIdsModel.ChangeMs;

    /// <summary>The height of the clock's line when it's set back.</summary>
    private const double ChangeHeight = 0.6;

    protected override string[] Lanes => ["Server's clock", "New IDs"];

    private bool IsChecked => HasSetting("scheme", "clock-checked");

    private int SetBackMs => GetInt("set-back");

    private int StartMs => ChangeMs - Math.Max(1, SetBackMs);

    private string Ids => $"{StartMs}-1-0 to {ChangeMs - 1}-1-{GetInt("rate") - 1}|{StartMs}-1-0 …";

    public override ScenarioResult Summarize()
    {
        var setBack = Settings.Highlight("set-back", " ms");
        var isSavedByCheck = IsChecked && SetBackMs > 0;
        return new(
            JudgeDesign(IsChecked),
            DescribeResult(),
            IsChecked
                ? $"The server waits out the {setBack} that would repeat"
                : $"{setBack} repeated × {Settings.Highlight("rate", " per ms")} "
                    + Equation.FormatResult(GetFact("twice")),
            CreateFigure("Created", "created"),
            CreateFigure("Out of order", "out-of-order"),
            new("Paused for", $"{Prose.FormatNumber(GetFact("pause"))} ms"))
        {
            Hint = isSavedByCheck ? "Pick “Snowflake, unchecked”, and see the IDs repeat." : "",
            SuggestedSetting = isSavedByCheck ? "scheme" : null,
        };
    }

    protected override IEnumerable<LanesPhase> ListPhases()
    {
        var first = new LanesPhase(
            "The clock runs|Clock runs",
            Events.Last(stored => stored.Seconds < ChangeMs / 1000.0),
            $"The server creates IDs until its clock shows {ChangeMs - 1} ms.",
            "An ID consists of a millisecond timestamp, the server's number, and a counter.");
        first.Ramps.Add(CreateFirstRise(look: null));
        first.Bars.Add(new Bar(IdLane, 0.02, 0.98, Ids, Look: SceneStyle.Filled));
        yield return first;
        if (SetBackMs > 0)
        {
            yield return CreateRepeat();
        }

        var last = new LanesPhase(
            SetBackMs > 0 ? "It has caught up|Caught up" : "It runs on",
            Events[^1],
            $"The clock reaches {ChangeMs} ms, so the next IDs are new.",
            Verdict.Reason);
        last.Ramps.Add(new Ramp(ClockLane, 0, 1, ChangeHeight, 1));
        last.Bars.Add(new Bar(IdLane, 0.02, 0.98, $"{ChangeMs}-1-0 and up|{ChangeMs}-1-0 …", 2, SceneStyle.Filled));
        yield return last;
    }

    private string DescribeResult()
    {
        if (!InvariantHolds)
        {
            return $"{Prose.FormatCount(GetFact("twice"), "order gets", "orders get")} an ID that's taken.";
        }

        if (GetFact("pause") > 0)
        {
            return $"No ID repeats, but the server issues none for {Prose.FormatTime(GetFact("pause") / 1000)}.";
        }

        return IsChecked
            ? "Every order gets its own ID."
            : "No ID repeats, but only because the clock never goes back.";
    }

    private LanesPhase CreateRepeat()
    {
        var phase = new LanesPhase(
            $"It's set back by {SetBackMs} ms|Set back",
            IsChecked ? GetEvents(TraceEventKind.Local)[^1] : GetEvents(TraceEventKind.Receive)[^1],
            $"The clock ran fast, so it's set back to {StartMs} ms.",
            IsChecked
                ? "The server remembers the last time that it used, and waits until the clock has passed it."
                : "The server doesn't notice. The same milliseconds come again, and so do the same IDs.")
        {
            Decides = !IsChecked,
        };
        phase.Ramps.Add(CreateFirstRise(IsChecked ? SceneStyle.Paused : SceneStyle.Wrong));
        phase.Bars.Add(IsChecked
            ? new Bar(IdLane, 0.02, 0.98, "none: the server waits|waits", Look: SceneStyle.Paused)
            : new Bar(IdLane, 0.02, 0.98, "the same IDs again|same IDs", Look: SceneStyle.Wrong));
        return phase;
    }

    private Ramp CreateFirstRise(SceneStyle? look) =>
        new(ClockLane, 0, 1, 0.08, ChangeHeight, look) { LowText = $"{StartMs} ms", HighText = $"{ChangeMs - 1} ms" };
}
