using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.FailoverLoss;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Logs;

internal sealed class FailoverLossNarrator : LogsNarrator
{
    protected override string Stage => "Client / Leader | R1 (replica) | R2 (replica)";

    /// <summary>The numbers of the writes in the trace. Each cell covers all writes since the previous cell.</summary>
    private double[] Writes =>
    [
        .. GetEvents(TraceEventKind.Receive, "L").Where(runEvent => runEvent["last write"] is not null)
            .Select(runEvent => runEvent.GetNumber("last write")),
    ];

    public override IReadOnlyList<Slot> Slots => [Item];

    private Slot Item => GetSlot("item", "write");

    private bool IsSafe => !FailoverLossScenario.IsBehind(Settings.Text("mode"), Settings.Text("promoted"));

    private string Cause => HasSetting("mode", "async") ? "The failover" : "The wrong replica";

    public override IEnumerable<string>? ListSteeredCells(StateChange change) =>
        change.Variable == "last write" ? CreateNames("", ParseCount(change.Value)) : null;

    public override ScenarioResult Summarize() => new(
        JudgeDesign(IsSafe),
        DescribeResult(),
        FormatFormula(),
        new KeyFigure("Lost", Item.FormatCount(GetFact("lost"))),
        CreateFigure("New leader behind by", "behind"),
        CreateFigure("Copies when confirmed", "copies"));

    protected override IEnumerable<Moment> BuildMoments()
    {
        var crash = GetEvents(TraceEventKind.Crash)[0];
        var leader = Events.First(runEvent => runEvent.Event.Name == "takes over");
        yield return CreateStep(
            null,
            $"The leader takes {Prose.FormatCount(GetInt("rate"), "write")} a second.",
            HasSetting("mode", "async")
                ? "It confirms each one without waiting for a replica."
                : "It confirms each one once a replica has it, too.",
            FormatCells("Leader", BuildCells(Writes[0])));
        yield return CreateStep(
            Events[crash.Number - 1],
            $"The client sees \"saved\" for write {Writes[^1]}.",
            GetDouble("lag") == 0
                ? "The replicas have no lag."
                : $"A replica that the leader doesn't wait for is {Prose.FormatTime(GetDouble("lag"))} behind.",
            $"Client: {Writes[^1]} saved",
            FormatCells("Leader", BuildCells(Writes[^1])),
            FormatCells("R1", BuildCells(GetLastWrite("R1"))),
            FormatCells("R2", BuildCells(GetLastWrite("R2"))));
        yield return CreateStep(
            leader,
            $"The leader crashes and loses its disk, and {leader.Lane} takes over.",
            HasSetting("mode", "majority-log")
                ? "A replica only votes for a candidate whose log is at least as long as its own."
                : "The service is back, and everything looks fine.",
            "Leader down", $"{leader.Lane} (leader)");
        yield return NarrateOutcome(leader);
    }

    private string DescribeResult()
    {
        if (InvariantHolds)
        {
            return IsSafe
                ? $"The new leader has every confirmed {Item}."
                : "Nothing is lost, but only because the new leader happened to be caught up.";
        }

        var lost = GetFact("lost");
        var loss = $"{Cause} loses {Item.FormatCount(lost)} that the leader had confirmed";
        return double.IsInteger(lost) ? $"{loss}." : $"{loss}, on average.";
    }

    private string FormatFormula()
    {
        if (HasSetting("mode", "majority-log"))
        {
            return $"A [mode|majority] won't elect a replica that lacks such {Item.WithArticle}";
        }

        if (IsSafe)
        {
            return "The leader [mode|waited] for the replica that [promoted|takes over]";
        }

        return $"{Settings.Highlight("rate", $" {Item.Plural}/s")} × {Settings.Highlight("lag", " s")} of lag "
            + $"{Equation.FormatResult(GetFact("lost"))} lost";
    }

    private Moment NarrateOutcome(RunEvent leader)
    {
        if (InvariantHolds)
        {
            return CreateStep(
                null,
                "Every saved write is there.",
                $"{leader.Lane} {(IsSafe ? "had every confirmed write" : "happened to be caught up")}.",
                $"Client -> {leader.Lane}: {Writes[^1]}?", $"Client: {Item} {Writes[^1]} is there");
        }

        var missing = BuildCells(Writes[^1])
            .Except(BuildCells(GetLastWrite(leader.Lane)), StringComparer.Ordinal)
            .Select(cell => $"_{cell}!");
        return CreateStep(
            null,
            $"{Prose.FormatCount(GetFact("lost"), "saved write is", "saved writes are")} gone.",
            $"{leader.Lane} was {Prose.FormatTime(GetFact("behind"))} behind, "
                + $"at {Prose.FormatNumber(GetInt("rate"))} a second.",
            FormatCells(leader.Lane, [.. BuildCells(GetLastWrite(leader.Lane)), .. missing], "not copied!"),
            $"Client: saved {Item} {Writes[^1]} is gone!");
    }

    private double GetLastWrite(string replica)
    {
        var write = Events.LastOrDefault(runEvent => runEvent.Lane == replica && runEvent["last write"] is not null);
        return write?.GetNumber("last write") ?? 0;
    }

    /// <summary>Lists the ranges of writes, such as "1–50", that end at or before a write.</summary>
    private IEnumerable<string> BuildCells(double last)
    {
        var previousEnd = 0.0;
        foreach (var end in Writes.Distinct())
        {
            if (end <= last)
            {
                yield return $"{previousEnd + 1}–{end}";
            }

            previousEnd = end;
        }
    }
}
