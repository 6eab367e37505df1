using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Traces;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

/// <summary>Narrates the heartbeats that the monitor receives from each node, and the cause of each gap.</summary>
internal sealed class HeartbeatsNarrator : LanesNarrator
{
    private const double Year = 365 * 86_400;

    // The trace starts by sending and receiving one heartbeat for each of the three nodes. Then a node crashes.
    private const int FirstHeartbeatsHeardEvent = 5;
    private const int CrashEvent = 6;

    protected override double Tail => 0.3;

    protected override (string Id, string Name)[] Lanes =>
        [("live", $"{Node.Label} A"), ("paused", $"{Node.Label} B"), ("dead", $"{Node.Label} C")];

    protected override double TimeShare => 0.4;

    public override IReadOnlyList<Slot> Slots => [Node, Watcher, Paused, Cause, Failure];

    private Slot Node => GetSlot("node", "node");

    private Slot Watcher => GetSlot("watcher", "watcher");

    private Slot Paused => GetSlot("paused", "paused");

    private Slot Cause => GetSlot("cause", "frozen");

    private Slot Failure => GetSlot("failure", "crash");

    public override ScenarioResult Summarize()
    {
        var detection = Prose.FormatTime(GetFact("detection"));
        var isPauseSuspected = GetFact("pause-suspected") > 0;
        var outcome = Holds("dead-found") ? JudgeDesign(isSafe: ToleratesPauseAtAnyTime) : GetOutcome();
        return new(
            outcome,
            outcome switch
            {
                DesignOutcome.Holds =>
                    $"It takes {detection} to detect {Failure.WithArticle}, and false alarms are rare.",
                DesignOutcome.Lucky => "The pause raises no alarm, but only because it starts right after a heartbeat.",
                DesignOutcome.Unavailable =>
                    $"False alarms are rare, but {Failure.WithArticle} goes unnoticed for {detection}.",
                _ when isPauseSuspected => $"The {Watcher} mistakes {Paused.WithArticle} {Node} for a dead one.",
                _ => $"Lost heartbeats make a healthy {Node} look dead about every {AlarmInterval}.",
            },
            FormatFormula(isPauseSuspected),
            new KeyFigure("Detection time", detection),
            new KeyFigure("Detection goal", Prose.FormatTime(GetInt("target"))),
            new KeyFigure("Time to a false alarm", isPauseSuspected ? "One pause" : AlarmInterval));
    }

    /// <summary>Gives the crash extra width, to separate the first heartbeats from the silence after them.</summary>
    protected override double GetWidth(RunEvent runEvent)
    {
        if (runEvent.Kind == TraceEventKind.Crash)
        {
            return 2;
        }

        var width = base.GetWidth(runEvent);
        return runEvent.Seconds > 0 ? width : width * 0.2;
    }

    /// <summary>A pause that starts right before a heartbeat is due adds a whole interval to the silence.</summary>
    private bool ToleratesPauseAtAnyTime =>
        Math.Round(GetFact("detection") - GetDouble("interval") - GetDouble("pause"), 2) >= 0;

    private string TimeoutFormula => HasSetting("detector", "phi")
        ? $"[detector|Phi {GetInt("phi")}] × ln 10 × [interval|{GetDouble("interval")} s] ≈ {GetFact("detection"):F2} s"
        : $"[missed|{GetInt("missed")} missed] × [interval|{GetDouble("interval")} s] = {GetFact("detection")} s";

    private string AlarmInterval => GetFact("alarm-seconds") switch
    {
        double.NaN => "Never",
        >= Year => "Over a year",
        var seconds => Prose.FormatTime(seconds),
    };

    private string[] Suspected =>
        [.. Lanes.Where(lane => Events.Any(runEvent => runEvent[lane.Id] is not null)).Select(lane => lane.Name)];

    protected override void Fill(LanesScene picture)
    {
        foreach (var (lane, (id, _)) in Lanes.Index())
        {
            var beats = Events.Where(runEvent => runEvent.Cause?.Lane == id && runEvent.Lane == "watcher").ToArray();
            var suspicion = Events.FirstOrDefault(runEvent => runEvent[id] is not null);
            var until = FindNext(
                beats[0],
                runEvent => runEvent.Kind == TraceEventKind.Receive && runEvent.Cause!.Lane == id) ?? suspicion;
            var cause = id switch { "live" => "", "paused" => Cause.Text, _ => "dead" };
            if (id != "live" || beats.Any(runEvent => runEvent.Kind == TraceEventKind.Drop))
            {
                var hue = id == "paused" ? 2 : 0;
                var look = id == "live" ? SceneStyle.Believed : SceneStyle.Paused;
                picture.Bars.Add(new Bar(lane, GetX(Events[CrashEvent]), GetX(until), cause, hue, look));
            }

            picture.Marks.AddRange(
                beats.Select(runEvent =>
                    runEvent.Kind == TraceEventKind.Drop
                        ? new Mark(lane, GetX(runEvent), "✕", "lost", SceneStyle.Faint)
                        : new Mark(lane, GetX(runEvent), "♥", "heard")));
            if (suspicion is not null)
            {
                picture.Marks.Add(CreateSuspicionMark(id, suspicion));
            }
        }
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var firstSuspicion = Events.First(runEvent => Lanes.Any(lane => runEvent[lane.Id] is not null));
        yield return NarrateAt(
            Events[FirstHeartbeatsHeardEvent],
            $"Three nodes send a heartbeat {Prose.FormatInterval(GetDouble("interval"))}.",
            HasSetting("detector", "phi")
                ? $"The watcher suspects a node when its phi reaches {GetInt("phi")}."
                : $"The watcher suspects a node after {Prose.FormatCount(GetInt("missed"), "missed heartbeat")}.");
        var failures = GetDouble("pause") > 0
            ? $"Node C dies, and Node B freezes for {Prose.FormatTime(GetDouble("pause"))}."
            : "Node C dies.";
        var loss = GetDouble("loss") == 0 ? "none" : $"{Prose.FormatNumber(GetDouble("loss"))}%";
        yield return NarrateAt(
            (GetX(Events[FirstHeartbeatsHeardEvent]) + GetX(firstSuspicion)) / 2,
            failures,
            $"The network loses {loss} of the heartbeats. The watcher only sees who's silent.");
        yield return CreateEnding(
            $"After {Prose.FormatTime(GetFact("detection"))} of silence, "
                + $"the watcher suspects {Prose.FormatList(Suspected)}.",
            ExplainEnding());
    }

    private string FormatFormula(bool isPauseSuspected)
    {
        if (InvariantHolds || isPauseSuspected)
        {
            var sign = isPauseSuspected ? "≤" : ">";
            return $"{TimeoutFormula} {sign} [pause|{Settings.Text("pause")} s pause]";
        }

        return $"{TimeoutFormula} timeout, with {Settings.Text("loss")}% loss";
    }

    private string ExplainEnding()
    {
        var text = Suspected.Length > 1 ? "But only Node C is dead." : "That's correct.";
        if (GetFact("pause-suspected") > 0)
        {
            text += " A pause that long looks like a crash.";
        }

        var alarms = GetFact("alarm-seconds") < Year
            ? $"On average, lost heartbeats cause a false alarm every {AlarmInterval} per node. You allow one a day."
            : "Lost heartbeats hardly ever cause a false alarm.";
        return $"{text} {alarms}";
    }

    private Mark CreateSuspicionMark(string id, RunEvent suspicion)
    {
        var mark = new Mark(GetLane(id), GetX(suspicion) + 0.19, "suspected") { Known = GetX(suspicion) };
        return id switch
        {
            "dead" when Holds("dead-found") => mark with { Text = "correctly", Look = SceneStyle.Right },
            "dead" => mark with { Text = "too late", Look = SceneStyle.Faint },
            _ => mark with { Text = "but alive", Look = SceneStyle.Wrong },
        };
    }
}
