using System.Collections.Immutable;
using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.Quorum;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Quorums;

/// <summary>Describes and draws a quorum write, and the read that follows it.</summary>
internal sealed class QuorumNarrator : Narrator<QuorumResult>
{
    private const int MaxListedNames = 3;

    /// <summary>The run's events, with the replicas that the picture shows.</summary>
    public override Trace Trace => Shown.Trace;

    public override IEnumerable<KeyValuePair<string, string>> SteeredNames => Down.ModelNames;

    protected override ImmutableArray<StageRow> Rows => StageActionReader.ReadStage(
        $"Writer | Reader / {string.Join(" | ", Scene.Replicas.Concat(Scene.StandIns).Select(node => node.Name))}");

    private int N => Result.System.Replicas;

    private int W => Result.System.WriteQuorum;

    private int R => Result.System.ReadQuorum;

    private DownReplicas Down => field ??= DownReplicas.Parse(Selection, N, N - Result.Placement.Live);

    /// <summary>The result, with the replicas down that the user tapped.</summary>
    private QuorumResult Shown => field ??= Result.Rearrange(Down.Numbers);

    private QuorumPlacement Placement => Shown.Placement;

    private QuorumScene Scene =>
        field ??= new QuorumSceneBuilder(Placement.System, Trace, GetTime).Build(ListTaps());

    private string[] DownNames => ListNames(replica => replica.IsDown);

    private bool IsRefused => Placement.Outcome is QuorumOutcome.WriteRefused or QuorumOutcome.ReadRefused;

    private bool IsSloppy => Result.IsSloppy;

    private DesignOutcome Judgment => IsRefused ? DesignOutcome.Unavailable : JudgeDesign(isSafe: !IsSloppy);

    public override ScenarioResult Summarize() =>
        new(Judgment, DescribeOutcome(), IsRefused ? FormatShortage() : FormatSum(), ListFigures())
        {
            Hint = DownNames.Length == 0
                ? "This read is the unluckiest one. Tap a replica to take it down."
                : "Tap a replica to take it down or bring it back.",
            Selection = Down.Selection,
            Taps = ListTaps(),
        };

    public override StageScene Draw(Situation situation)
    {
        if (Placement.WriteWorks)
        {
            return Scene;
        }

        // The trace ends at a refused write, so it doesn't say what a read would do.
        var refusal = Scene.Writer.Result!;
        var read = Placement.ReadWorks ? refusal with { Text = "works", Look = DesignOutcome.Holds } : refusal;
        return Scene with { Reader = Scene.Reader with { Result = read } };
    }

    public override StageScene DrawStart() => Scene with
    {
        Writer = Placement.WriteWorks ? Scene.Writer : Scene.Writer with { Result = null },
        Reader = Scene.Reader with { Result = new(At: 0, "sees ?") },
        Replicas = [.. Scene.Replicas.Select(replica => replica with { ReadAt = null, Change = null })],
        End = GetEvents(TraceEventKind.Send, QuorumLanes.Reader).FirstOrDefault()?.Number ?? Scene.End,
    };

    public override StageScene DrawSystem() => new QuorumScene(
        new(Scene.Writer.Name, Quorum: 0, Result: null),
        new(Scene.Reader.Name, Quorum: 0, Result: null),
        [.. Scene.Replicas.Select(replica => new QuorumScene.Replica(replica.Name, null, null, Outages: [], null))],
        StandIns: []);

    public override StageScene DrawSteered(SteeredRun run, Situation steps)
    {
        var scene = new QuorumSceneBuilder(Placement.System, run.Raw, run.GetSceneTime).Build(taps: []);
        var replicas = scene.Replicas.Select(replica => replica with { Name = run.Names.GetNodeName(replica.Name) });
        return scene with { Replicas = [.. replicas.OrderBy(replica => replica.Name, StringComparer.Ordinal)] };
    }

    public override double GetTime(int number) => number;

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return NarrateStart();
        if (!Placement.WriteWorks)
        {
            yield return NarrateRefusal(
                "The write is rejected before it's sent. One that times out instead may still be stored.",
                W,
                Placement.Live);
            yield break;
        }

        string[] holders = [.. ListNames(replica => replica.HoldsWrite), .. Scene.StandIns.Select(node => node.Name)];
        yield return NarrateAt(
            Events.First(runEvent => runEvent.Data is QuorumEvent.WriteAcknowledged),
            $"{Prose.FormatList(holders, "stores", "store")} the new value, and the writer sees \"saved\".",
            Placement.StandIns > 0
                ? "A stand-in keeps the value for a replica that's down. Reads don't ask stand-ins."
                : $"The writer only waits for {Prose.FormatCount(W, "confirmation")}.");
        foreach (var moment in NarrateOutages().Concat(NarrateRead()))
        {
            yield return moment;
        }
    }

    /// <summary>Returns each replica's tap. One that went down after the write has a setting of its own.</summary>
    private string[] ListTaps()
    {
        var taps = Down.ListToggles();
        foreach (var (index, number) in Down.LiveFirst.Take(Placement.HoldersDown).Index())
        {
            taps[number - 1] = $"holders-down={index}";
        }

        return taps;
    }

    private Moment NarrateStart()
    {
        var lastCrash = GetEvents(TraceEventKind.Crash).Take(DownNames.Length).LastOrDefault();
        var happens = $"{Prose.FormatCount(N, "replica holds", "replicas hold")} the old value";
        if (DownNames.Length > 0)
        {
            happens += $", and {Prose.FormatList(DownNames, "is", "are")} down";
        }

        return NarrateAt(
            lastCrash?.Number ?? Scene.Begin,
            $"{happens}.",
            $"A write waits for {Prose.FormatCount(W, "confirmation")} (W), "
                + $"and a read for {Prose.FormatCount(R, "answer")} (R).");
    }

    private IEnumerable<Moment> NarrateOutages()
    {
        if (Placement.HaveReturned)
        {
            yield return NarrateAt(
                Events.Last(runEvent => runEvent.Data is QuorumEvent.ReplicaReturned),
                $"{Prose.FormatList(DownNames, "comes", "come")} back with the old value.",
                $"The write hasn't reached {(DownNames.Length == 1 ? "it" : "them")} yet.");
        }

        if (Placement.HoldersDown > 0)
        {
            var names = ListNames(replica => replica.HoldsWrite)[..Placement.HoldersDown];
            yield return NarrateAt(
                GetEvents(TraceEventKind.Crash)[^1],
                $"{Prose.FormatList(names, "goes", "go")} down.",
                $"That leaves {Prose.FormatCount(Placement.Holders - names.Length, "replica")} with the write.");
        }
    }

    private IEnumerable<Moment> NarrateRead()
    {
        if (IsRefused)
        {
            yield return NarrateRefusal("The read fails instead of returning the old value.", R, Placement.LiveAtRead);
            yield break;
        }

        yield return NarrateAt(
            Events[^2],
            $"The reader asks {Prose.FormatList(ListNames(replica => replica.IsAsked))}.",
            R == 1 ? "Any replica may answer." : $"Any {R} replicas may answer, and the newest answer wins.");
        var conclusion = InvariantHolds
            ? $"more than N = {N}, so the two have to overlap."
            : $"and only a sum above N = {N} guarantees an overlap.";
        yield return NarrateAt(
            Events[^1],
            InvariantHolds ? "The read sees the write." : "Only the old value comes back. The read missed the write.",
            $"The write is on {Prose.FormatCount(Placement.Holders, "replica")}, and the read asks {R}. "
            + $"That's {Placement.QuorumSum}, {conclusion}");
    }

    private Moment NarrateRefusal(string sentence, int quorum, int live) => NarrateAt(
        Events[^1],
        sentence,
        $"It needs {Prose.FormatCount(quorum, "replica")}, but can reach {(live == 0 ? "none" : $"only {live}")}.");

    private string DescribeOutcome() => Placement switch
    {
        { Outcome: QuorumOutcome.Sees } when IsSloppy =>
            "This read sees the write, but a sloppy quorum can miss it once more replicas are down.",
        { Outcome: QuorumOutcome.Sees } => "Every later read sees the saved write, because strict quorums overlap.",
        { Outcome: QuorumOutcome.ReadRefused } => "Reads fail, because too few replicas are up.",
        { HaveReturned: true, StandIns: > 0 } =>
            "With a sloppy quorum, a read can miss the write once replicas come back without it.",
        { HaveReturned: true } when DownNames.Length > MaxListedNames =>
            $"A read can miss the write once {DownNames.Length} replicas come back without it.",
        { HaveReturned: true } =>
            $"A read can miss the write once {Prose.FormatList(DownNames, "comes", "come")} back without it.",
        { Outcome: QuorumOutcome.Misses } => "A read can miss the write: the quorums don't have to overlap.",
        { ReadWorks: true } => "Writes are rejected, because too few replicas are up.",
        _ => "Reads and writes are rejected, because too few replicas are up.",
    };

    private string FormatSum()
    {
        if (Placement.StandIns == 0)
        {
            var comparison = InvariantHolds ? "greater than" : "not greater than";
            return $"[w|W] + [r|R] = [w|{W}] + [r|{R}] = {Placement.QuorumSum}, {comparison} [n|N = {N}]";
        }

        return $"[w|W − stand-ins] + [r|R] = [w|{W} − {Placement.StandIns}] + [r|{R}] = {Placement.QuorumSum} "
            + $"{(InvariantHolds ? ">" : "≤")} [n|N = {N}]";
    }

    private string FormatShortage()
    {
        var quorums = Placement switch
        {
            { WriteWorks: true } => $"[r|R = {R}]",
            { ReadWorks: true } => $"[w|W = {W}]",
            _ => $"[w|W = {W}] and [r|R = {R}]",
        };
        return $"[n|{N}] − {N - Placement.LiveAtRead} down = {Placement.LiveAtRead} up, fewer than {quorums}";
    }

    private KeyFigure[] ListFigures() =>
    [
        new(IsSloppy ? "For reads" : "For reads and writes", $"Tolerates {Result.ToleratedCrashes} down"),
        W == 1
            ? new("One disk failure", "Can lose a write")
            : new("A saved write survives", Prose.FormatCount(W - 1, "lost disk")),
        CreateStaleFigure(),
    ];

    private KeyFigure CreateStaleFigure()
    {
        // The table of numbers uses the plain label for the chance with every replica up.
        var currentLabel = Placement.LiveAtRead == N ? QuorumFacts.Miss.Label : "Stale reads now";
        if (IsRefused)
        {
            return new KeyFigure(currentLabel, "n/a");
        }

        var (label, chance) = Placement is { HaveReturned: true, HoldersDown: 0 }
            ? ("Stale after recovery", Result.GetMissChanceAfterReturn())
            : (currentLabel, Result.GetMissChanceNow());
        return new KeyFigure(label, Prose.FormatPercent(Math.Round(chance.Value.ToDouble(), 2)));
    }

    private string[] ListNames(Func<ReplicaPlacement, bool> predicate) =>
        [.. Placement.Replicas.Where(predicate).Select(replica => replica.Name)];
}
