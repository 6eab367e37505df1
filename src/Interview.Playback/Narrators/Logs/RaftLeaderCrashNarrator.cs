using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Logs;

internal sealed class RaftLeaderCrashNarrator : LogsNarrator
{
    private static readonly string[] Servers = CreateNames("S", 5);

    protected override string Stage => $"{Client.Label} / S1 (leader) | S2 | S3 | S4 | S5";

    private string Command => HasSetting("serial") ? "#1" : "+1";

    public override IReadOnlyList<Slot> Slots => [Client, Item, Verb];

    private Slot Client => GetSlot("client", "client");

    private Slot Item => GetSlot("item", "command");

    private Slot Verb => GetSlot("verb", "add");

    public override ScenarioResult Summarize()
    {
        var fate = Run.Find("fate")!.Value.Text;
        var sentence = fate switch
        {
            "gone" => $"The {Item} is lost with the leader, so only the retry runs.",
            _ when GetFact("acknowledged") > 0 => $"The {Client} has its answer, and the {Item} runs once.",
            _ when IsKept => $"The {Client} retries, and its serial number prevents a second run.",
            "kept" => $"The {Item} survives the crash, so the retry runs it twice.",
            _ => $"Depending on who's elected, the retry runs the {Item} twice.",
        };
        var copies = $"[copies|{Prose.FormatCount(GetInt("copies"), "copy", "copies")}]";
        return new(
            GetOutcome(),
            sentence,
            fate == "kept"
                ? $"{copies} ≥ 3 (a majority): any new leader has it"
                : $"{copies} < 3 (a majority): no commit, so no answer",
            CreateFigure("Possible leaders", "possible-leaders"),
            CreateFigure("Those that have it", "kept-by"),
            CreateFigure("Runs at most", "runs"));
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var crash = GetEvents(TraceEventKind.Crash)[0];
        var isAnswered = GetFact("acknowledged") > 0;
        var leader = Events.Last(runEvent => runEvent["role"] == "leader");
        yield return CreateStep(
            Events[5],
            "S1 leads a five-server cluster, and the value is 0.",
            "A command is committed, and runs, once three of the five have it in their logs.",
            FormatCells("S1", [], "value 0"));
        yield return CreateStep(
            crash,
            $"The client sends \"add 1\". It's on {Prose.FormatCount(GetInt("copies"), "server")} when S1 crashes.",
            isAnswered
                ? "S1 has committed it, and the client has its answer."
                : "The client gets no answer, and can't tell whether its command has survived.",
            [
                $"{Client.Label} -> S1: {Verb} 1",
                .. BuildLogActions(crash),
                $"{Client.Label}: {(isAnswered ? "got 1" : "no answer")}",
                "S1 down",
            ]);
        yield return CreateStep(
            leader,
            $"{leader.Lane} becomes the new leader.",
            $"{Prose.FormatCount(GetFact("leader-count"), "server")} could have won. "
            + "A server doesn't vote for a log that's behind its own.",
            $"{leader.Lane} (leader)");
        yield return isAnswered
            ? CreateStep(
                null,
                "The command has run once.",
                "The client has its answer, so it doesn't ask again.",
                $"{Client.Label}: got 1")
            : NarrateRetry(leader);
    }

    private Moment NarrateRetry(RunEvent leader) => CreateStep(
        null,
        $"The client sends \"add 1\" again, and gets {GetFact("runs")}.",
        !IsKept ? "The command is in the log twice, and both entries run. There's no error."
        : GetInt("copies") == 1
            ? "The first one was lost with S1, so only the retry runs."
            : "Both entries have the same serial number, so only the first one runs.",
        [
            $"{Client.Label} -> {leader.Lane}: {Verb} 1", .. BuildLogActions(Events[^1]),
            IsKept ? $"{Client.Label}: got 1" : $"{Client.Label}: got 2, not 1!",
        ]);

    /// <summary>The logs, without their common first entry.</summary>
    private IEnumerable<string> BuildLogActions(RunEvent last) => Servers.Select(server => FormatCells(
        server,
        FindValueAt(last, server, "log")!.Split(' ')
            .Skip(1)
            .Select((_, index) => Command + MarkWrong(index > 0 && !IsKept))));
}
