using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Questions.Stories;
using Interview.Simulation.Traces;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

/// <summary>Draws a client's tries at the old leader and at the new one.</summary>
internal sealed class RaftLeaderCrashNarrator : PhasesNarrator
{
    private const int OldLeaderLane = 0;
    private const int ClientLane = 1;
    private const int NewLeaderLane = 2;

    protected override string[] Lanes => ["Leader S1|S1", Client.Label, $"Follower {Leader}|{Leader}"];

    private RunEvent Election => Events.Last(runEvent => runEvent["role"] == "leader");

    private string Leader => Election.Lane;

    private bool IsAnswered => GetFact("acknowledged") > 0;

    private bool IsCommitted => Run.Find("fate")!.Value.Text == "kept";

    private string Entry => HasSetting("serial") ? "#1" : "+1";

    private string Request => HasSetting("serial") ? $"#1: {Verb} 1" : $"{Verb} 1";

    public override IReadOnlyList<Slot> Slots => [Client, Item, Verb];

    private Slot Client => GetSlot("client", "client");

    private Slot Item => GetSlot("item", "command");

    private Slot Verb => GetSlot("verb", "add");

    public override StageScene DrawSteered(SteeredRun run, Situation steps)
    {
        var lanes = new SteeredLanes(run, [("C1", Client.Label)], _ => "");
        lanes.AddValues("log", (bar, _) =>
            CountCommands(bar.Text) == 0 ? null : bar with { Text = FormatLog(CountCommands(bar.Text)) });
        lanes.AddMarks(runEvent => runEvent["role"] == "leader", "leader", SceneStyle.Faint);
        lanes.AddViolation("it runs twice");
        return lanes.Picture;
    }

    public override ScenarioResult Summarize()
    {
        var fate = Run.Find("fate")!.Value.Text;
        var isSavedBySerial = HasSetting("serial") && !IsAnswered && fate != "gone";
        var copies = $"[copies|{Prose.FormatCount(GetInt("copies"), "copy", "copies")}]";
        return new(
            JudgeDesign(HasSetting("serial")),
            DescribeResult(fate),
            fate switch
            {
                "kept" => $"{copies} on 5 servers: a majority, so any new leader has it",
                "gone" => $"{copies} on 5 servers: no commit, so no answer",
                _ => $"{copies} on 5 servers: no commit, so no answer. Another winner may not have it",
            },
            CreateFigure("Possible leaders", "possible-leaders"),
            CreateFigure("Those that have it", "kept-by"),
            CreateFigure("Runs at most", "runs"))
        {
            Hint = isSavedBySerial ? "Turn off “Serial numbers”, and see it run twice." : "",
            SuggestedSetting = isSavedBySerial ? "serial" : null,
        };
    }

    protected override IEnumerable<LanesPhase> ListPhases()
    {
        yield return CreateFirstTry();
        yield return CreateCrash();
        if (!IsAnswered)
        {
            yield return CreateRetry();
        }
    }

    private string DescribeResult(string fate)
    {
        if (fate == "gone")
        {
            return $"The {Item} is lost with the leader, so only the retry runs.";
        }

        if (IsAnswered)
        {
            return $"The {Client} gets its answer before the crash, so it never retries.";
        }

        if (InvariantHolds)
        {
            return $"The {Client} retries, and its serial number prevents a second run.";
        }

        return fate == "kept"
            ? $"The {Item} survives the crash, so a plain retry runs it twice."
            : $"{Leader} wins with the {Item} in its log, so a plain retry runs it twice.";
    }

    /// <summary>The entries of a log, without the first, which all servers share.</summary>
    private static int CountCommands(string log) => log.Split(' ').Length - 1;

    private int CountEntries(RunEvent last) => CountCommands(FindValueAt(last, Leader, "log")!);

    private string FormatLog(int commands) => string.Join(", ", Enumerable.Repeat(Entry, commands));

    private LanesPhase CreateFirstTry()
    {
        var copies = GetInt("copies");
        var last = Events[GetEvents(TraceEventKind.Crash)[0].Number - 1];
        var phase = new LanesPhase(
            $"It reaches {copies} of 5 servers|{copies} of 5 get it",
            last,
            $"The client sends \"add 1\" to S1, and it reaches {Prose.FormatCount(copies, "server")}.",
            "A command is committed, and runs, once three of the five have it in their logs.");
        phase.Arrows.Add(new Arrow(ClientLane, OldLeaderLane, 0.1, 0.45, Request) { Hue = 0 });
        phase.Marks.Add(new Mark(OldLeaderLane, 0.45, $"log: {Entry}"));
        if (CountEntries(last) > 0)
        {
            phase.Arrows.Add(new Arrow(OldLeaderLane, NewLeaderLane, 0.45, 0.75, "copy") { Hue = 4, LabelAt = 0.75 });
            phase.Marks.Add(new Mark(NewLeaderLane, 0.75, $"log: {Entry}"));
        }

        return phase;
    }

    private LanesPhase CreateCrash()
    {
        var phase = new LanesPhase(
            "S1 crashes",
            Election,
            $"S1 crashes, and {Leader} becomes the new leader.",
            IsAnswered
                ? "The client already has its answer, and a committed command survives any election."
                : "The client gets no answer, so it can't tell whether its command has survived.");
        if (IsCommitted)
        {
            var look = IsAnswered ? SceneStyle.Right : SceneStyle.Lost;
            phase.Arrows.Add(new Arrow(OldLeaderLane, ClientLane, 0.08, 0.5, Look: look) { Hue = 4 });
        }

        phase.Bars.Add(new Bar(OldLeaderLane, 0.3, LanesPhase.Forever, "down", Look: SceneStyle.Paused));
        phase.Marks.Add(IsAnswered
            ? new Mark(ClientLane, 0.5, "gets 1", Look: SceneStyle.Right)
            : new Mark(ClientLane, 0.5, "no answer", Look: SceneStyle.Faint));
        phase.Marks.Add(new Mark(NewLeaderLane, 0.65, "new leader|leads", Look: SceneStyle.Faint));
        return phase;
    }

    private LanesPhase CreateRetry()
    {
        var entries = CountEntries(Events[^1]);
        var (effect, why) = (InvariantHolds, entries) switch
        {
            (false, _) => ("runs both", $"To {Leader}, it looks like a new command, so both run."),
            (_, 1) => ("runs it", "The first one was lost with S1, so only the retry runs."),
            _ => ("skips the repeat", $"{Leader} has seen serial number 1 before, so it returns the first result."),
        };
        var runs = GetFact("runs");
        var look = InvariantHolds ? SceneStyle.Right : SceneStyle.Wrong;
        var log = FormatLog(entries);
        var phase = new LanesPhase(
            $"The {Client} retries|Retry", Events[^1], $"The client sends \"add 1\" again, and gets {runs}.", why);
        phase.Arrows.Add(new Arrow(ClientLane, NewLeaderLane, 0.05, 0.45, Request) { Hue = 0 });
        phase.Marks.Add(new Mark(NewLeaderLane, 0.45, $"log: {log}|{log}", effect, look));
        phase.Arrows.Add(new Arrow(NewLeaderLane, ClientLane, 0.45, 0.75) { Hue = 4 });
        phase.Marks.Add(new Mark(ClientLane, 0.75, InvariantHolds ? "gets 1" : "gets 2, not 1|gets 2", Look: look));
        return phase;
    }
}
