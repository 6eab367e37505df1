using Interview.Playback.Drawing;
using Interview.Simulation.Scenarios.UniqueIds;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Logs;

internal sealed class UniqueIdsNarrator : SnapshotsNarrator
{
    private const int MaxServers = 3;

    protected override string[] Hues => ["-", "ID"];

    protected override string Stage => $"{JoinRow(Servers)} / Database";

    private string[] Servers =>
        [.. Run.Trace.Lanes.Select(lane => Prose.Capitalize(lane.Id)).Skip(1).Take(MaxServers)];

    public override ScenarioResult Summarize()
    {
        var pauseMs = GetFact("pause");
        return new(
            JudgeDesign(Settings.Text("scheme") is "clock-checked" or "blocks" or "random"),
            DescribeResult(pauseMs),
            Cause,
            CreateFigure("Created", "created"),
            CreateFigure("Out of order", "out-of-order"),
            new("Paused for", $"{Prose.FormatNumber(pauseMs)} ms"))
        {
            Hint = Settings.Text("scheme") switch
            {
                "random" => "Any pair of IDs can collide: the birthday problem.",
                "blocks" or "region-counter" => "Sample IDs, in the order they were created.",
                _ => "Sample IDs, as millisecond-server-counter.",
            },
        };
    }

    protected override IEnumerable<Snapshot> BuildSnapshots()
    {
        var opening = CreateSnapshot(
            null, "", "Every order needs a unique ID.", "The servers create them.", "Database: no orders");
        var snapshots = Settings.Text("scheme") switch
        {
            "clock" or "clock-checked" => NarrateClock(),
            "random" => NarrateRandom(),
            _ => NarrateServers(),
        };
        return [opening, .. snapshots];
    }

    private string DescribeResult(double pauseMs)
    {
        if (HasSetting("scheme", "random"))
        {
            return $"The chance that two orders share an ID is {FormatOdds()}.";
        }

        if (!InvariantHolds)
        {
            return $"{Prose.FormatCount(GetFact("twice"), "order gets", "orders get")} an ID that's taken.";
        }

        if (pauseMs > 0)
        {
            return $"No ID repeats, but the server issues none for {Prose.FormatTime(pauseMs / 1000)}.";
        }

        return Settings.Text("scheme") switch
        {
            "clock" => "No ID repeats, but only because the clock never goes back.",
            "region-counter" => "No ID repeats, but only because there's one order.",
            _ => "Every order gets its own ID.",
        };
    }

    private IEnumerable<Snapshot> NarrateClock()
    {
        const int ChangeMs = UniqueIdsModel.ChangeMs;
        var setBack = GetInt("set-back");
        var start = ChangeMs - Math.Max(1, setBack);
        var ids = new[] { $"{start}-1-0", $"{ChangeMs - 1}-1-{GetInt("rate") - 1}" }.Distinct(StringComparer.Ordinal);
        var change = GetEvents(TraceEventKind.Local).LastOrDefault();
        var range = $"Server: [{string.Join(" …, ", ids)}]";
        yield return CreateSnapshot(
            Events.Last(stored => stored.Seconds < ChangeMs / 1000.0),
            "Each ID starts with the clock's millisecond",
            $"The server creates IDs until its clock shows {ChangeMs - 1} ms.",
            "An ID consists of a millisecond timestamp, the server's number, and a counter.",
            range, "Server -> Database: IDs", "Database: all new");
        if (change is not null)
        {
            yield return CreateSnapshot(
                change,
                $"The clock is set back by {Prose.FormatNumber(setBack)} ms",
                $"The clock is set back to {start} ms.",
                "That happens when a clock that ran fast is corrected.",
                $"Server: [{ChangeMs} → {start}] {(InvariantHolds ? "notices, and waits" : "doesn't notice")}");
        }

        yield return CreateEnding(
            InvariantHolds ? "The clock reaches a new millisecond" : "The same milliseconds come again",
            InvariantHolds ? $"Server: [{ChangeMs}-1-0]" : range);
    }

    private IEnumerable<Snapshot> NarrateRandom()
    {
        var ids = GetInt("ids");
        yield return CreateSnapshot(
            Events[1],
            $"Each ID is {GetInt("bits")} random bits",
            $"An ID consists of {GetInt("bits")} random bits.",
            "The server doesn't check whether it's taken.",
            $"Server: [ID] one of 2^{GetInt("bits")} values", "Server -> Database: ID", "Database: new");
        yield return CreateEnding(
            "Any two IDs can be the same",
            $"Server: [{Prose.FormatCount(ids, "ID")}] {Prose.FormatCount(ids * (ids - 1.0) / 2, "pair")}");
    }

    private IEnumerable<Snapshot> NarrateServers()
    {
        var saves = GetEvents(TraceEventKind.Receive, "database")
            .DistinctBy(save => save.Cause!.Lane, StringComparer.Ordinal);
        foreach (var (save, server) in saves.Zip(Servers))
        {
            var block = FindValueAt(save, save.Cause!.Lane, "block");
            var (rule, id) = Settings.Text("scheme") switch
            {
                "blocks" => ($"reserves {Prose.FormatNumber(GetInt("block"))}", block!.Split('–')[0]),
                "same-number" => ("has the number 1", "0-1-0"),
                _ => ("counts from 1", "1"),
            };
            yield return CreateSnapshot(
                save,
                $"{server} {rule}",
                save.Cause.Text,
                save.Text,
                $"{server}: [ID {id}]", $"{server} -> Database: {id}",
                save["created twice"] == "0" ? "Database: new" : "Database: already taken!");
        }

        yield return CreateEnding("All keep counting", "");
    }

    private Snapshot CreateEnding(string caption, string action)
    {
        var note = HasSetting("scheme", "random")
            ? $"odds of a collision: {FormatOdds()}"
            : Prose.FormatCount(GetFact("twice"), "duplicate ID");
        return CreateSnapshot(
            null,
            caption,
            $"{caption}.",
            Verdict.Reason,
            action, $"{JoinNames(Servers)} -> Database: IDs", $"Database: {note}{MarkWrong(!InvariantHolds)}");
    }

    private string Cause => Settings.Text("scheme") switch
    {
        "clock" => $"{Settings.Highlight("set-back", " ms")} repeated × {Settings.Highlight("rate", " per ms")} "
            + Equation.FormatResult(GetFact("twice")),
        "clock-checked" => $"The server waits out the {Settings.Highlight("set-back", " ms")} that would repeat",
        "same-number" => "Two servers use the [scheme|same server number]",
        "random" => $"{Prose.FormatCount(GetInt("ids"), "ID")} drawn from 2^{Settings.Highlight("bits")} values",
        "blocks" => "The database hands out each [scheme|block] once",
        _ => "Each [scheme|region] counts from 1",
    };

    private string FormatOdds()
    {
        if (InvariantHolds)
        {
            return "under 1 in a billion";
        }

        var odds = GetFact("odds");
        return odds switch
        {
            < 0.0001 => $"1 in {Prose.FormatNumber(1 / odds)}",
            > 0.9999 => "over 99.99%",
            _ => Prose.FormatPercent(Math.Round(odds, 4)),
        };
    }
}
