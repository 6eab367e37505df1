using Interview.Playback.Drawing;
using Interview.Playback.Narrators.Lanes;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Logs;

/// <summary>Draws sample IDs below each other, with a cell for each part, so that equal ones line up.</summary>
internal sealed class UniqueIdsNarrator : LogsNarrator
{
    private const int MaxServers = 3;

    protected override string[] Hues => [" ms", "server", "counter", "ID", "bits"];

    protected override string Stage =>
        HasSetting("scheme", "random") ? "Each ID / All IDs / Database" : $"{JoinRow(Servers)} / Database";

    private string[] Servers =>
        [.. Run.Trace.Lanes.Select(lane => Prose.Capitalize(lane.Id)).Skip(1).Take(MaxServers)];

    public override ScenarioResult Summarize()
    {
        return new(
            JudgeDesign(Settings.Text("scheme") is "blocks" or "random"),
            DescribeResult(),
            Cause,
            CreateFigure("Created", "created"),
            CreateFigure("Out of order", "out-of-order"))
        {
            Hint = Settings.Text("scheme") switch
            {
                "random" => "Any pair of IDs can collide: the birthday problem.",
                "blocks" or "region-counter" => "Sample IDs, in the order they were created.",
                _ => "An ID has three parts: the time, the server's number, and a counter.",
            },
        };
    }

    protected override Narrator ChooseFor(Settings settings) =>
        settings.Text("scheme") is "clock" or "clock-checked" ? new ClockIdsNarrator() : this;

    protected override IEnumerable<Moment> BuildMoments()
    {
        var opening = CreateStep(
            null, "Every order needs a unique ID.", "The servers create them.", "Database: no orders");
        var moments = HasSetting("scheme", "random") ? NarrateRandom() : NarrateServers();
        return [opening, .. moments];
    }

    private string DescribeResult()
    {
        if (HasSetting("scheme", "random"))
        {
            return $"The chance that two orders share an ID is {FormatOdds()}.";
        }

        if (!InvariantHolds)
        {
            return $"{Prose.FormatCount(GetFact("twice"), "order gets", "orders get")} an ID that's taken.";
        }

        return HasSetting("scheme", "region-counter")
            ? "No ID repeats, but only because there's one order."
            : "Every order gets its own ID.";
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
                "same-number" => ("[0 ms, server 1, counter 0]", ""),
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

    private string Cause => Settings.Text("scheme") switch
    {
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
