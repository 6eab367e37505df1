using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.UniqueIds;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Logs;

/// <summary>Draws sample IDs below each other, with a cell for each part, so that equal ones line up.</summary>
internal sealed class UniqueIdsNarrator : LogsNarrator
{
    private const int MaxServers = 3;

    protected override string[] Hues => [" ms", "server", "counter", "ID", "bits"];

    protected override string Stage => Settings.Text("scheme") switch
    {
        "clock" or "clock-checked" => "Order A / Clock / Order B / Database",
        "random" => "Each ID / All IDs / Database",
        _ => $"{JoinRow(Servers)} / Database",
    };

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
                _ => "An ID has three parts: the time, the server's number, and a counter.",
            },
        };
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var opening = CreateStep(
            null, "Every order needs a unique ID.", "The servers create them.", "Database: no orders");
        var moments = Settings.Text("scheme") switch
        {
            "clock" or "clock-checked" => NarrateClock(),
            "random" => NarrateRandom(),
            _ => NarrateServers(),
        };
        return [opening, .. moments];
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

    private IEnumerable<Moment> NarrateClock()
    {
        const int ChangeMs = UniqueIdsModel.ChangeMs;
        var start = ChangeMs - Math.Max(1, GetInt("set-back"));
        var change = GetEvents(TraceEventKind.Local).LastOrDefault();
        yield return CreateStep(
            Events.Last(stored => stored.Seconds < ChangeMs / 1000.0),
            $"The server creates IDs until its clock shows {ChangeMs - 1} ms.",
            "An ID consists of a millisecond timestamp, the server's number, and a counter.",
            $"Order A: {FormatFirstId(start)}", $"Clock: runs on to {ChangeMs} ms", "Database: all IDs are new");
        if (change is not null)
        {
            var reaction = InvariantHolds ? "waits" : "doesn't notice";
            yield return CreateStep(
                change,
                $"The clock is set back to {start} ms.",
                "That happens when a clock that ran fast is corrected.",
                $"Clock: jumps back from {ChangeMs} to {start} ms, and the server {reaction}");
        }

        yield return InvariantHolds
            ? CreateEnding("The clock reaches a new millisecond.", $"Order B: {FormatFirstId(ChangeMs)}")
            : CreateEnding(
                "The same milliseconds come again.", $"Order A, Order B: {FormatFirstId(start)} same ID!");
    }

    private IEnumerable<Moment> NarrateRandom()
    {
        var ids = GetInt("ids");
        var pairs = Prose.FormatCount(ids * (ids - 1.0) / 2, "pair");
        yield return CreateStep(
            Events[1],
            $"An ID consists of {GetInt("bits")} random bits.",
            "The server doesn't check whether it's taken.",
            $"Each ID: [{GetInt("bits")} bits] one of 2^{GetInt("bits")} values, at random", "Database: one order");
        yield return CreateEnding(
            "Any two IDs can be the same.", $"All IDs: [{Prose.FormatCount(ids, "ID")}] {pairs} that could match");
    }

    private IEnumerable<Moment> NarrateServers()
    {
        var saves = GetEvents(TraceEventKind.Receive, "database")
            .DistinctBy(save => save.Cause!.Lane, StringComparer.Ordinal);
        foreach (var (save, server) in saves.Zip(Servers))
        {
            var block = FindValueAt(save, save.Cause!.Lane, "block");
            var (id, rule) = Settings.Text("scheme") switch
            {
                "blocks" => ($"[ID {block!.Split('–')[0]}]", $"has reserved {block}"),
                "same-number" => (FormatFirstId(0), ""),
                _ => ("[ID 1]", "counts from 1"),
            };
            string[] actions = save["created twice"] == "0"
                ? [$"{server}: {id} {rule}", "Database: all IDs are new"]
                : [$"{Servers[0]}, {server}: {id} same ID!", "Database: that ID is taken"];
            yield return CreateStep(save, save.Cause.Text, save.Text, actions);
        }

        yield return CreateEnding("All keep counting.", "");
    }

    private Moment CreateEnding(string happens, string action)
    {
        var note = HasSetting("scheme", "random")
            ? $"odds of a collision: {FormatOdds()}"
            : Prose.FormatCount(GetFact("twice"), "duplicate ID");
        return CreateStep(null, happens, Verdict.Reason, action, $"Database: {note}{MarkWrong(!InvariantHolds)}");
    }

    /// <summary>The cells of the first ID that server 1 creates in a millisecond.</summary>
    private static string FormatFirstId(int millisecond) => $"[{millisecond} ms, server 1, counter 0]";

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
