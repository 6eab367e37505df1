using Interview.Playback.Drawing;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Logs;

internal sealed class RaftLeaderCrashNarrator : SnapshotsNarrator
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
        var copies = $"[copies|{Prose.FormatCount(GetInt("copies"), "copy", "copies")}]";
        return new(
            JudgeDesign(HasSetting("serial")),
            DescribeResult(fate),
            fate == "kept"
                ? $"{copies} ≥ 3 (a majority): any new leader has it"
                : $"{copies} < 3 (a majority): no commit, so no answer",
            CreateFigure("Possible leaders", "possible-leaders"),
            CreateFigure("Those that have it", "kept-by"),
            CreateFigure("Runs at most", "runs"));
    }

    protected override IEnumerable<Snapshot> BuildSnapshots()
    {
        var crash = GetEvents(TraceEventKind.Crash)[0];
        var isAnswered = GetFact("acknowledged") > 0;
        var leader = Events.Last(runEvent => runEvent["role"] == "leader");
        var holders = Servers[..GetInt("copies")];
        yield return CreateSnapshot(
            Events[crash.Number - 1],
            $"The {Item} reaches {holders.Length} of 5",
            $"The client sends \"add 1\", and it reaches {Prose.FormatCount(holders.Length, "server")}.",
            "A command is committed, and runs, once three of the five have it in their logs.",
            $"{Client.Label}: {Verb} 1", $"{Client.Label} -> S1: {Command}",
            $"S1 -> {JoinNames(holders[1..])}: {Command}", $"{JoinNames(holders)}: [{Command}]");
        yield return CreateSnapshot(
            leader,
            $"S1 crashes, and {leader.Lane} takes over",
            $"S1 crashes {(isAnswered ? "after" : "before")} it answers, and {leader.Lane} becomes the new leader.",
            $"{Prose.FormatCount(GetFact("leader-count"), "server")} could have won. "
            + "A server doesn't vote for a log that's behind its own.",
            isAnswered ? $"S1 -> {Client.Label}: 1" : "",
            $"{Client.Label}: {(isAnswered ? "got 1" : "no answer")}", "S1 down", $"{leader.Lane}: leader");
        if (!isAnswered)
        {
            yield return NarrateRetry(leader.Lane);
        }
    }

    private string DescribeResult(string fate)
    {
        if (fate == "gone")
        {
            return $"The {Item} is lost with the leader, so only the retry runs.";
        }

        if (GetFact("acknowledged") > 0)
        {
            return $"The {Client} gets its answer before the crash, so it never retries.";
        }

        if (InvariantHolds)
        {
            return $"The {Client} retries, and its serial number prevents a second run.";
        }

        return fate == "kept"
            ? $"The {Item} survives the crash, so a plain retry runs it twice."
            : $"Depending on who's elected, a plain retry runs the {Item} twice.";
    }

    private Snapshot NarrateRetry(string leader)
    {
        var (caption, why) = (InvariantHolds, GetInt("copies")) switch
        {
            (false, _) => ("The retry looks new: both entries run", "It's in the log twice, and there's no error."),
            (_, 1) => ("Only the retry runs", "The first one was lost with S1."),
            _ => ("The retry repeats #1, so it's skipped", "Both entries have the same serial number."),
        };
        return CreateSnapshot(
            null,
            caption,
            $"The client sends \"add 1\" again, and gets {GetFact("runs")}.",
            why,
            [
                $"{Client.Label} -> {leader}: {Verb} 1", .. Servers[1..].Select(FormatFinalLog),
                InvariantHolds ? $"{Client.Label}: got 1" : $"{Client.Label}: got 2, not 1!",
            ]);
    }

    /// <summary>A server's log, without the first entry, which all of them share.</summary>
    private string FormatFinalLog(string server) => FormatCells(
        server,
        FindValueAt(Events[^1], server, "log")!.Split(' ')
            .Skip(1)
            .Select((_, index) => Command + MarkWrong(index > 0 && !InvariantHolds)));
}
