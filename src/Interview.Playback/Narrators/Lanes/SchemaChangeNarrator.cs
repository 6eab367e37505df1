using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.SchemaChange;
using Interview.Simulation.Traces;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

internal sealed class SchemaChangeNarrator : LanesNarrator
{
    private const int ReportLane = 0;
    private const int MigrationLane = 1;
    private const int AppLane = 2;

    protected override (string Id, string Name)[] Lanes =>
        [("Report", "Report"), ("Migration", "Migration"), ("App", "App")];

    protected override double TimeShare => 0.55;

    private SchemaChangeModel Model => field ??= new SchemaChangeModel(Settings);

    private RunEvent[] Attempts => GetEvents(TraceEventKind.Send, "Migration");

    /// <summary>Whether the timeout protects the app, however long the report and however large the table.</summary>
    private bool IsSafe => Model is { WorkMs: 0, TimeoutMs: > 0 and <= 1000 }
        && Model.TimeoutMs * GetInt("rate") <= Model.Connections * 1000;

    public override ScenarioResult Summarize()
    {
        var wait = Prose.FormatTime(Model.Longest.ToDouble());
        var blocked = (Model.Worst.EndMs - Model.Worst.StartMs) / 1000.0;
        var cause = Model switch
        {
            { Worst.GetsLock: false } => $"[lock-timeout|{blocked} s timeout]",
            { WorkMs: > 0 } => $"[change|{blocked} s to lock and rewrite]",
            _ => $"[report|{blocked} s of the report]",
        };
        var isPoolExhausted = Model.NoConnectionAfter is not null;
        var isExact = (Model.Worst.EndMs - Model.Worst.StartMs) * GetInt("rate") % 1000 == 0;
        var outcome = isPoolExhausted ? GetOutcome(hasFailedOperation: true) : JudgeDesign(IsSafe);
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
                _ => $"Requests wait behind the migration for up to {wait}.",
            },
            $"{cause} × [rate|{Prose.FormatNumber(GetInt("rate"))}/s] {(isExact ? '=' : '≈')} "
                + $"{Prose.FormatNumber(GetFact("waiting"))} queued",
            new KeyFigure("Longest wait", wait),
            new KeyFigure("Connection pool", isPoolExhausted ? "Exhausted" : "Big enough"),
            new KeyFigure("Lock attempts", Prose.FormatNumber(GetFact("tries"))));
    }

    protected override void Fill(LanesScene picture)
    {
        picture.Bars.AddRange(
            GetEvents(TraceEventKind.Send, "Report")
                .Select(done => new Bar(
                    ReportLane, Begin, GetX(done), "reads, and holds a shared lock|holds a lock|reads", Hue: 2)));
        var retries = $"gives up {Model.Tries.Length - 1}×";
        foreach (var attempt in Attempts)
        {
            var end = FindNext(attempt, runEvent => runEvent is { Lane: "Migration", Kind: TraceEventKind.Receive })!;
            var waitEnd = FindEndOfWait(attempt, end);
            if (waitEnd != attempt)
            {
                picture.Bars.Add(new Bar(
                    MigrationLane,
                    GetX(attempt),
                    GetX(waitEnd),
                    "waits for an exclusive lock|waits for it|waits",
                    Hue: 1,
                    SceneStyle.Paused));
            }

            if (waitEnd != end)
            {
                var label = HasSetting("change", "change-type") ? "rewrites the table|rewrites" : "";
                picture.Bars.Add(new Bar(MigrationLane, GetX(waitEnd), GetX(end), label, Hue: 0, SceneStyle.Filled));
            }

            var result = end.Data is MigrationEvent.GaveUp ? retries : "done";
            picture.Marks.Add(new Mark(MigrationLane, GetX(end), "", result, Hue: 1));
        }

        FillQueue(picture);
    }

    /// <summary>Returns the event at which an attempt stops waiting for its lock.</summary>
    private RunEvent FindEndOfWait(RunEvent attempt, RunEvent end)
    {
        if (end.Data is MigrationEvent.GaveUp)
        {
            return end;
        }

        if (Events[attempt.Number + 1].Data is MigrationEvent.LockGranted)
        {
            return attempt;
        }

        return FindNext(attempt, runEvent => runEvent.Data is MigrationEvent.TableFreed)!;
    }

    /// <summary>The requests that wait behind the migration.</summary>
    private void FillQueue(LanesScene picture)
    {
        foreach (var (_, first, _) in ListValues("App", "waiting").Where(count => count.Value == "1"))
        {
            var end = FindNext(first, runEvent => runEvent["waiting"] == "0");
            var longest = Events.Take(end?.Number ?? Events.Count).Last(runEvent => runEvent["waiting"] is not null);
            var isLong = !InvariantHolds && (end ?? Events[^1]).Seconds - first.Seconds > 1;
            picture.Bars.Add(new Bar(AppLane, GetX(first), GetX(end), "queued", Look: SceneStyle.Paused));
            picture.Marks.Add(new Mark(AppLane, GetX(longest), longest["waiting"]!, "in line", Hue: 5));
            if (isLong)
            {
                var wait = $"{Prose.FormatTime(GetFact("longest-wait"))} behind the migration";
                picture.Zones.Add(new Zone(AppLane, AppLane, GetX(first), GetX(end), wait) { Known = End });
            }
        }

        picture.Marks.InsertRange(
            0,
            GetEvents(TraceEventKind.Local, "App")
                .Select(runEvent => new Mark(AppLane, GetX(runEvent), "", "no connection left", Hue: 5)));
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return CreateOpening(
            GetInt("report") > 0
                ? $"A report will be reading the table for {Prose.FormatTime(GetInt("report"))}."
                : "No report is running.",
            $"The app sends the table {Prose.FormatCount(GetInt("rate"), "request")} a second.");
        var waitLimit = GetInt("lock-timeout") > 0
            ? $"for {Prose.FormatTime(GetInt("lock-timeout") / 1000.0)} at most"
            : "as long as it takes";
        yield return NarrateAt(
            Events[Attempts[0].Number + 1],
            "The migration needs an exclusive lock on the table.",
            $"It waits {waitLimit}, and new requests line up behind it.");
        yield return CreateEnding(
            GetFact("longest-wait") == 0
                ? "No request has to wait."
                : $"Requests wait for up to {Prose.FormatTime(GetFact("longest-wait"))}.",
            ExplainEnding());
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
