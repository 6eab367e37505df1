using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.SchemaChange;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

/// <summary>Draws the report, the migration's attempts, and the queue behind them, on an axis of seconds.</summary>
internal sealed class SchemaChangeNarrator : Narrator
{
    private const int ReportLane = 0;
    private const int MigrationLane = 1;
    private const int QueueLane = 2;

    /// <summary>More attempts than this would merge on the screen, so only some are drawn.</summary>
    private const int MaxDrawnAttempts = 40;

    private static readonly int[] TickSeconds = [1, 2, 5, 10, 20, 30, 60, 120, 300];

    private SchemaChangeModel Model => field ??= new SchemaChangeModel(Settings);

    private double DoneAt => Model.Tries[^1].EndMs / 1000.0;

    private double Begin => -0.04 * Math.Max(1, DoneAt);

    private double End => 1.12 * Math.Max(1, DoneAt);

    /// <summary>Whether the timeout protects the app, however long the report and however large the table.</summary>
    private bool IsSafe => Model is { WorkMs: 0, TimeoutMs: > 0 and <= 1000 }
        && Model.TimeoutMs * GetInt("rate") <= Model.Connections * 1000;

    public override ScenarioResult Summarize()
    {
        var wait = Prose.FormatTime(Model.Longest.ToDouble());
        var isPoolExhausted = Model.NoConnectionAfter is not null;
        var outcome = isPoolExhausted ? GetOutcome(hasFailedOperation: true) : JudgeDesign(IsSafe);
        var isSavedByTimeout = outcome == DesignOutcome.Holds && Model.Tries.Length > 1;
        return new(
            outcome,
            outcome switch
            {
                DesignOutcome.Breaks => $"Requests are stuck behind the migration for up to {wait}.",
                DesignOutcome.Unavailable =>
                    $"Requests wait behind the migration for up to {wait}, and connections run out.",
                DesignOutcome.Lucky when Model.WorkMs > 0 =>
                    "No request waits long, but only because the table is small.",
                DesignOutcome.Lucky => "No request waits long, but only because no long report is reading the table.",
                _ when GetFact("waiting") == 0 => "No request has to wait for the migration.",
                _ when isSavedByTimeout => $"The migration gives up and retries, so requests wait for {wait} at most.",
                _ => $"Requests wait behind the migration for up to {wait}.",
            },
            FormatFormula(),
            new KeyFigure("Longest wait", wait),
            new KeyFigure("Connection pool", isPoolExhausted ? "Exhausted" : "Big enough"),
            new KeyFigure("Lock attempts", Prose.FormatNumber(GetFact("tries"))))
        {
            Hint = isSavedByTimeout ? "Set the timeout to 0, and the migration waits for as long as it takes." : "",
            SuggestedSetting = isSavedByTimeout ? "lock-timeout" : null,
        };
    }

    public override StageScene Draw(Situation situation)
    {
        var picture = new LanesScene("Report", "Migration", "App's queue") { Begin = Begin, End = End };
        var step = TickSeconds.First(seconds => End / seconds <= 7);
        picture.Ticks.AddRange(Enumerable.Range(0, (int)(End / step) + 1)
            .Select(index => new Tick(index * step, $"{Prose.FormatNumber(index * step)} s")));
        if (Model.ReportMs > 0)
        {
            const string Label = "reads the table, and holds a shared lock|holds a lock|reads";
            picture.Bars.Add(new Bar(ReportLane, Begin, Model.ReportMs / 1000.0, Label, Hue: 2));
        }

        var failed = Model.Tries[..^1];
        var stride = 1 + (failed.Length / MaxDrawnAttempts);
        foreach (var attempt in failed.Where((_, index) => index % stride == 0).Append(Model.Tries[^1]))
        {
            AddAttempt(picture, attempt);
        }

        if (!failed.IsEmpty)
        {
            var retries = $"gives up after {Prose.FormatTime(Model.TimeoutMs / 1000.0)}, {failed.Length}×";
            picture.Marks.Add(new Mark(MigrationLane, failed[failed.Length / 3].EndMs / 1000.0, "", retries, Hue: 1));
        }

        picture.Marks.Add(new Mark(MigrationLane, DoneAt, "", "done", SceneStyle.Right));
        return picture;
    }

    public override double GetTime(int number) => Math.Min(End, Events[number].Seconds);

    private void AddAttempt(LanesScene picture, MigrationAttempt attempt)
    {
        var start = attempt.StartMs / 1000.0;
        var end = attempt.EndMs / 1000.0;
        var waitEnd = attempt.GetsLock ? (attempt.EndMs - Model.WorkMs) / 1000.0 : end;
        if (waitEnd > start)
        {
            const string Label = "waits for an exclusive lock|waits for it|waits";
            picture.Bars.Add(new Bar(MigrationLane, start, waitEnd, Label, Hue: 1));
        }

        if (end > waitEnd)
        {
            picture.Bars.Add(new Bar(MigrationLane, waitEnd, end, "rewrites the table|rewrites", 0, SceneStyle.Filled));
        }

        // The full height is the connection pool, unless a queue outgrows it.
        var height = attempt.Waiting / (double)Math.Max(Model.Worst.Waiting, Model.Connections);
        var isTooLong = attempt.LongestWait.ToDouble() > 1;
        picture.Ramps.Add(new Ramp(QueueLane, start, end, 0, height, isTooLong ? SceneStyle.Wrong : null)
        {
            HighText = attempt == Model.Worst ? Prose.FormatCount(attempt.Waiting, "request") : null,
        });
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return NarrateAt(
            Begin,
            GetInt("report") > 0
                ? $"A report will be reading the table for {Prose.FormatTime(GetInt("report"))}."
                : "No report is running.",
            $"The app sends the table {Prose.FormatCount(GetInt("rate"), "request")} a second.");
        var waitLimit = GetInt("lock-timeout") > 0
            ? $"for {Prose.FormatTime(GetInt("lock-timeout") / 1000.0)} at most"
            : "as long as it takes";
        yield return NarrateAt(
            Model.Tries[0].EndMs / 2000.0,
            "The migration needs an exclusive lock on the table.",
            $"It waits {waitLimit}, and new requests line up behind it.");
        yield return NarrateAt(
            End,
            GetFact("longest-wait") == 0
                ? "No request has to wait."
                : $"Requests wait for up to {Prose.FormatTime(GetFact("longest-wait"))}.",
            ExplainEnding());
    }

    private string FormatFormula()
    {
        var blockedMs = Model.Worst.EndMs - Model.Worst.StartMs;
        var blocked = blockedMs / 1000.0;
        var cause = Model switch
        {
            { Worst.GetsLock: false } => $"[lock-timeout|{blocked} s timeout]",
            { WorkMs: > 0 } => $"[change|{blocked} s to lock and rewrite]",
            _ => $"[report|{blocked} s of the report]",
        };
        var isExact = blockedMs * GetInt("rate") % 1000 == 0;
        return $"{cause} × [rate|{Prose.FormatNumber(GetInt("rate"))}/s] {(isExact ? '=' : '≈')} "
            + $"{Prose.FormatNumber(GetFact("waiting"))} queued";
    }

    private string ExplainEnding()
    {
        var migration = $"The migration gets its lock on attempt {Model.Tries.Length}";
        if (HasSetting("change", "change-type"))
        {
            migration += $", and rewrites the table for {Prose.FormatTime(GetInt("rewrite"))}";
        }

        var effect = InvariantHolds
            ? "It never blocks the app for more than a second."
            : $"Meanwhile, {Prose.FormatCount(GetFact("waiting"), "request piles", "requests pile")} up behind it.";
        return $"{migration}. {effect}";
    }
}
