using System.Globalization;
using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.LwwSkew;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

/// <summary>Draws two clocks, the writes that they stamp, and the write that replaces the other.</summary>
internal sealed class LwwSkewNarrator : PhasesNarrator
{
    private const int LaneA = 0;
    private const int OwnerLane = 1;
    private const double ClockAt = 0.2;
    private const double StoredAt = 0.42;
    private const double CopiedAt = 0.4;

    protected override string[] Lanes => [.. Nodes.Select(node => node.Name)];

    private (string Id, string Name)[] Nodes =>
        Model.HasOwner
            ? [("A", $"{NodeA.Label} A"), ("owner", "Owner"), ("B", $"{NodeB.Label} B")]
            : [("A", $"{NodeA.Label} A"), ("B", $"{NodeB.Label} B")];

    private int LaneB => Nodes.Length - 1;

    private LwwSkewModel Model => field ??= new LwwSkewModel(Settings);

    private string StampNoun => Model.HasOwner ? "version" : "timestamp";

    public override IReadOnlyList<Slot> Slots => [NodeA, NodeB, Item, Success, Failure];

    private Slot NodeA => GetSlot("node-a", "server");

    private Slot NodeB => GetSlot("node-b", "server");

    private Slot Item => GetSlot("item", "write");

    private Slot Success => GetSlot("success", "wins");

    private Slot Failure => GetSlot("failure", "is silently lost");

    public override ScenarioResult Summarize()
    {
        var comparison = InvariantHolds ? "<" : ">";
        return new(
            JudgeDesign(isSafe: !Model.IsByClocks),
            Model switch
            {
                _ when Model.Tries.Length > 1 && Model.Tries[^1].Survives =>
                    $"B's {Item} {Failure}, and only try {Model.Tries.Length} gets through.",
                { LaterSurvives: false } => $"B writes last, but its {Item} {Failure}.",
                { IsByClocks: true } => $"B's {Item} {Success}, but only because A's clock isn't too far ahead.",
                { HasOwner: true } => $"B writes last, and its {Item} {Success}.",
                _ => $"B writes after it hears from A, so its {Item} {Success}.",
            },
            Model.AreEqual
                ? $"[skew|A: {Model.StampA}] = [delay|B: {Model.StampB}], and ties go to {Model.Survivor}"
                : $"[skew|A's stamp: {Model.StampA}] {comparison} [delay|B's stamp: {Model.StampB}]",
            new KeyFigure("Surviving write", Model.Tries[^1].Survives ? "Server B's" : "Server A's"),
            new KeyFigure("Time between writes", Prose.FormatTime(GetDouble("delay"))),
            new KeyFigure("Loss window", Prose.FormatTime(GetFact("loss-window"))));
    }

    public override StageScene DrawStart() => DrawPhases(1);

    public override StageScene DrawSteered(SteeredRun run, Situation steps)
    {
        var lanes = new SteeredLanes(run, Nodes, _ => "");
        lanes.AddValues("value", (bar, change) =>
            bar with { Text = FormatLabel(change["value"], change["stamp"]), Hue = bar.Text == "A" ? 0 : 1 });
        lanes.AddViolation("B's write is lost");
        return lanes.Picture;
    }

    protected override IEnumerable<LanesPhase> ListPhases() =>
    [
        CreateFirstWrite(),
        CreateSecondWrite(),
        CreateMerge(),
        .. Events.Where(runEvent => runEvent.Data is LwwTry).Select(CreateRetry),
    ];

    private LanesPhase CreateFirstWrite()
    {
        var write = Events.First(runEvent => runEvent["value"] == "A");
        var phase = new LanesPhase(
            $"First {Item}",
            Model.HasHeard ? Events[write.Number + 1] : write,
            $"A writes a key, and stamps it {Model.StampA}.",
            Model.HasOwner
                ? "The key's owner numbers the writes, so no clock matters."
                : $"Its clock is {DescribeSkew()}.");
        AddStamp(phase, LaneA, Model.Skew, Model.StampA);
        if (!Model.HasOwner)
        {
            phase.Marks.Add(CreateClock(LaneB, 0));
        }

        // It lasts until one of B's tries replaces it. The first does so in phase 2, and each other a phase later.
        var replacedAt = Model.Tries[^1].Survives ? 1 + Model.Tries.Length + GetCopyTime() : LanesPhase.Forever;
        phase.Bars.Add(CreateBar(LaneA, StoredAt, replacedAt, "A", Model.StampA));
        return phase;
    }

    private LanesPhase CreateSecondWrite()
    {
        var delay = Model.Delay == 0 ? "Right after that" : $"{Prose.FormatTime(GetDouble("delay"))} later";
        var phase = new LanesPhase(
            delay,
            Events.First(runEvent => runEvent["value"] == "B"),
            $"{delay}, B writes the same key, and stamps it {Model.StampB}.",
            Model.HasHeard && HasSetting("stamp", "hybrid")
                ? "It has heard from A, and a hybrid clock never falls behind a timestamp that it has seen."
                : $"That's the last write. If the servers disagree, the higher {StampNoun} wins.");
        if (Model.HasHeard)
        {
            phase.Arrows.Add(new Arrow(LaneA, LaneB, -0.3, Model.HasOwner ? 0 : ClockAt, "message") { Hue = 4 });
        }

        AddStamp(phase, LaneB, Model.Delay, Model.StampB);
        var bar = CreateBar(LaneB, StoredAt, LanesPhase.Forever, "B", Model.StampB);
        phase.Bars.Add(InvariantHolds ? bar : bar with { To = 1 + CopiedAt, Lost = 1 + CopiedAt });
        return phase;
    }

    private LanesPhase CreateMerge()
    {
        var rule = Model.AreEqual
            ? "The timestamps are equal, so the server's ID decides."
            : $"It has the higher {StampNoun}.";
        var result = InvariantHolds
            ? "The last write survives."
            : "B's client saw \"saved\", but its write is gone without an error.";
        var phase = new LanesPhase(
            Model.AreEqual ? "Sync: a tie" : $"Sync: the higher {StampNoun} wins|Higher one wins|Sync",
            Events.TakeWhile(runEvent => runEvent.Data is not LwwTry).Last(),
            $"The servers exchange their writes, and both keep {Model.Survivor}'s.",
            $"{rule} {result}")
        {
            Decides = true,
        };
        var (from, to, hue) = InvariantHolds ? (LaneB, LaneA, 1) : (LaneA, LaneB, 0);
        var isReplacedLater = !InvariantHolds && Model.Tries[^1].Survives;
        var end = isReplacedLater ? Model.Tries.Length - 1 + ClockAt : LanesPhase.Forever;
        phase.Arrows.Add(new Arrow(from, to, 0.1, CopiedAt) { Hue = hue });

        // The clocks of B's later tries lie on this bar, and would cover a long label.
        var label = Model.Tries.Length > 1 ? "A" : $"{Model.Survivor}'s {Item}|{Model.Survivor}";
        phase.Bars.Add(new Bar(to, CopiedAt, end, label, hue, SceneStyle.Filled));
        return phase;
    }

    private LanesPhase CreateRetry(RunEvent runEvent, int index)
    {
        var retry = (LwwTry)runEvent.Data!;
        var phase = new LanesPhase(
            $"Try {index + 2}: {(retry.Survives ? "kept" : "lost")}|Try {index + 2}",
            runEvent,
            $"B tries again, and stamps its write {retry.Stamp}.",
            retry.Survives
                ? "That beats A's timestamp, so it's kept."
                : "That doesn't beat A's timestamp, so it's lost.");
        phase.Marks.Add(CreateClock(LaneB, retry.At) with { Look = retry.Survives ? null : SceneStyle.Wrong });
        if (retry.Survives)
        {
            phase.Bars.Add(CreateBar(LaneB, StoredAt, LanesPhase.Forever, "B", retry.Stamp));
            phase.Arrows.Add(new Arrow(LaneB, LaneA, StoredAt, GetCopyTime()) { Hue = 1 });
            phase.Bars.Add(CreateBar(LaneA, GetCopyTime(), LanesPhase.Forever, "B", retry.Stamp));
        }

        return phase;
    }

    /// <summary>When, within its phase, B's surviving write reaches A.</summary>
    private double GetCopyTime() => InvariantHolds ? CopiedAt : 0.6;

    /// <summary>Adds where a write's stamp comes from: the server's clock, or the key's owner.</summary>
    private void AddStamp(LanesPhase phase, int lane, decimal reading, string stamp)
    {
        if (Model.HasOwner)
        {
            phase.Marks.Add(new Mark(OwnerLane, StoredAt, stamp, Look: SceneStyle.Faint));
            phase.Arrows.Add(new Arrow(OwnerLane, lane, StoredAt, StoredAt + 0.1) { Hue = 4 });
        }
        else
        {
            phase.Marks.Add(CreateClock(lane, reading));
        }
    }

    private Mark CreateClock(int lane, decimal reading)
    {
        // The largest reading is a third of a turn, so that milliseconds show as well as minutes.
        var largest = Math.Max(Math.Abs(Model.Skew), Model.Tries[^1].At);
        var seconds = reading.ToString("#,0.############", CultureInfo.InvariantCulture);
        return new Mark(lane, ClockAt, $"{seconds} s", Hue: lane == LaneA ? 0 : 1)
        {
            Dial = largest == 0 ? 0 : (double)(reading / largest) / 3,
        };
    }

    private Bar CreateBar(int lane, double from, double to, string writer, string stamp) =>
        new(lane, from, to, FormatLabel(writer, stamp), writer == "A" ? 0 : 1, SceneStyle.Filled);

    private string DescribeSkew()
    {
        var skew = GetDouble("skew");
        if (skew == 0)
        {
            return "accurate";
        }

        var direction = skew > 0 ? "fast" : "slow";
        return $"{Prose.FormatTime(Math.Abs(skew))} {direction}";
    }

    /// <summary>An event omits the stamp if the write that it replaces had the same one.</summary>
    private string FormatLabel(string? writer, string? stamp) => stamp is null
        ? $"{writer}'s {Item}|{writer}"
        : $"{writer}'s {Item}, stamped {stamp}|{writer}: {stamp}|{writer}";
}
