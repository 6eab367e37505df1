using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.LwwSkew;
using Interview.Simulation.Traces;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

internal sealed class LwwSkewNarrator : LanesNarrator
{
    protected override (string Id, string Name)[] Lanes =>
        Model.HasOwner
            ? [("A", $"{NodeA.Label} A"), ("owner", "Owner"), ("B", $"{NodeB.Label} B")]
            : [("A", $"{NodeA.Label} A"), ("B", $"{NodeB.Label} B")];

    protected override double TimeShare => 0.4;

    protected override RunEvent LastEventOfStart => ListValues("A", "value").First().From;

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

    public override StageScene DrawSteered(SteeredRun run, Situation steps)
    {
        var lanes = new SteeredLanes(run, Lanes, _ => "");
        lanes.AddValues("value", (bar, change) => bar with { Text = GetLabel(change), Hue = bar.Text == "A" ? 0 : 1 });
        lanes.AddViolation("B's write is lost");
        return lanes.Picture;
    }

    protected override void Fill(LanesScene picture)
    {
        foreach (var (value, from, to) in ListValues("A", "value").Concat(ListValues("B", "value")))
        {
            // B's lost tries are marked on its copy of A's write, where a long label would cover them.
            var isCopyWithMarks = Model.Tries.Length > 1 && from.Lane == "B" && value == "A";
            var label = isCopyWithMarks ? value : GetLabel(from);
            var hue = value == "A" ? 0 : 1;
            var isLost = to is not null && !InvariantHolds && value == "B";
            picture.Bars.Add(new Bar(GetLane(from), GetX(from), GetX(to), label, hue, SceneStyle.Filled)
            {
                Lost = isLost ? GetX(to) : null,
            });
        }

        if (GetDouble("skew") != 0 && !Model.HasOwner)
        {
            var first = ListValues("A", "value").First().From;
            var text = $"its clock is {DescribeSkew()}";
            picture.Marks.Add(new Mark(0, GetX(first), "", text, SceneStyle.Faint) { Known = 0 });
        }

        foreach (var retry in Events.Where(runEvent => runEvent.Data is LwwTry { Survives: false }))
        {
            var text = $"{((LwwTry)retry.Data!).Stamp}: lost";
            picture.Marks.Add(new Mark(GetLane(retry), GetX(retry), "", text, SceneStyle.Wrong));
        }

        picture.Arrows.AddRange(GetEvents(TraceEventKind.Receive).Select(arrival =>
            CreateArrow(arrival, arrival["value"] == arrival.Cause!.Lane ? "higher stamp wins" : "")));
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var first = ListValues("A", "value").First().From;
        var second = ListValues("B", "value").First().From;
        yield return NarrateAt(
            first,
            $"A writes a key, and stamps it {first["stamp"]}.",
            Model.HasOwner
                ? "The key's owner numbers the writes, so no clock matters."
                : $"Its clock is {DescribeSkew()}.");
        var delay = GetDouble("delay") == 0 ? "Right after that" : $"{Prose.FormatTime(GetDouble("delay"))} later";
        yield return NarrateAt(
            second,
            $"{delay}, B writes the same key, and stamps it {second["stamp"]}.",
            HasSetting("heard") && HasSetting("stamp", "hybrid")
                ? "It has heard from A, and a hybrid clock never falls behind a timestamp that it has seen."
                : $"That's the last write. If the servers disagree, the higher {StampNoun} wins.");
        var retries = Events.Where(runEvent => runEvent.Data is LwwTry).ToList();
        var mergedAt = retries.Count == 0 ? End : GetTime(retries[0].Number - 1);
        yield return NarrateMerge(mergedAt, isTie: first["stamp"] == second["stamp"]) with { IsKept = InvariantHolds };
        foreach (var retry in retries)
        {
            yield return NarrateRetry(retry, (LwwTry)retry.Data!);
        }
    }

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

    private Moment NarrateMerge(double at, bool isTie)
    {
        var rule = isTie
            ? "The timestamps are equal, so the server's ID decides."
            : $"It has the higher {StampNoun}.";
        var result = InvariantHolds
            ? "The last write survives."
            : "B's client saw \"saved\", but its write is gone without an error.";
        return NarrateAt(
            at, $"The servers exchange their writes, and both keep {Model.Survivor}'s.", $"{rule} {result}");
    }

    private Moment NarrateRetry(RunEvent runEvent, LwwTry retry) => NarrateAt(
        retry == Model.Tries[^1] ? End : GetX(runEvent),
        $"B tries again, and stamps its write {retry.Stamp}.",
        retry.Survives ? "That beats A's timestamp, so it's kept." : "That doesn't beat A's timestamp, so it's lost.");

    /// <summary>An event omits the stamp if the write that it replaces had the same one.</summary>
    private string GetLabel(RunEvent write)
    {
        var writer = write["value"];
        return write["stamp"] is { } stamp
            ? $"{writer}'s {Item}, stamped {stamp}|{writer}: {stamp}|{writer}"
            : $"{writer}'s {Item}|{writer}";
    }
}
