using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.Gossip;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

/// <summary>Draws who tells whom in one run, as a tree with a column for each round. Its clock counts rounds.</summary>
internal sealed class GossipNarrator : Narrator
{
    private const int MaxNarratedRounds = 10;
    private const int DotRows = 6;

    private int Nodes => GetInt("nodes");

    private int Deadline => GetInt("deadline");

    private GossipCurve Spread => field ??= GossipCurve.Sample(Settings, Run.Id.Seed, InvariantHolds);

    public override ScenarioResult Summarize() => new(
        GetOutcome(),
        InvariantHolds ? $"{DescribeOdds()}." : $"{DescribeOdds()}, short of the 99% goal.",
        $"[deadline|{Prose.FormatCount(Deadline, "round")}] {(InvariantHolds ? "≥" : "<")} "
            + $"{GetFact("almost-sure-rounds")} needed for 99% of runs",
        CreateFigure("On average", "expected-rounds"),
        CreateFigure("For 99% of runs", "almost-sure-rounds"),
        CreateFigure("Per node per round", "contacts"))
    {
        Hint = $"{(Spread.Known[^1] < Nodes ? "One of the slow runs" : "One run")}. "
            + "Each dot is a node that learns. Late picks mostly hit nodes that know.",
    };

    public override StageScene Draw(Situation situation)
    {
        var rounds = Spread.Rounds.Length;
        var scene = new LanesScene([.. Enumerable.Repeat("", DotRows), "Know"])
        {
            Begin = -0.5,
            End = rounds + 0.5,
        };
        var places = new Dictionary<int, (int Row, int Round)> { [0] = (DotRows / 2, 0) };
        scene.Marks.Add(new Mark(DotRows / 2, 0, Name: "", "has news"));
        for (var round = 0; round <= rounds; round++)
        {
            if (round > 0)
            {
                DrawRound(scene, round, places);
            }

            var known = Spread.Known[round];
            scene.Bars.Add(new Bar(DotRows, round - 0.5, round + 0.5, $"{known} of {Nodes}|{known}"));
            scene.Ticks.Add(new Tick(round, round == 0 ? "start" : $"round {round}"));
        }

        if (Spread.Known[^1] < Nodes)
        {
            var look = InvariantHolds ? SceneStyle.Faint : SceneStyle.Wrong;
            var missed = Prose.FormatCount(Nodes - Spread.Known[^1], "node");
            scene.Marks.Add(new Mark(0, rounds + 0.35, Name: "", $"{missed} missed", look) { Known = rounds });
        }

        return scene;
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var rule = $"In each round, a node that knows tells {Prose.FormatCount(GetFact("contacts"), "random node")}";
        if (!HasSetting("exchange", "push"))
        {
            rule += ", and a node that doesn't know asks around";
        }

        yield return NarrateAt(0, $"One of {Nodes} nodes has news.", $"{rule}.");
        for (var round = 1; round < Math.Min(Spread.Rounds.Length, MaxNarratedRounds); round++)
        {
            var growth = (double)Spread.Known[round] / Spread.Known[round - 1];
            yield return NarrateRound(round, growth switch
            {
                >= 2 => "Early on, the news spreads exponentially.",
                > 1 => "Some messages get lost, or go to nodes that already know.",
                _ => "This round, no message reaches a new node.",
            });
        }

        var conclusion = InvariantHolds
            ? "That meets the goal of 99%."
            : $"For 99%, you need {GetFact("almost-sure-rounds")}.";
        yield return NarrateRound(Spread.Rounds.Length, $"{DescribeOdds()}. {conclusion}");
    }

    private string DescribeOdds()
    {
        var roundsReach = Prose.FormatCount(Deadline, "round reaches", "rounds reach");
        var allNodes = Nodes == 2 ? "both nodes" : $"all {Nodes} nodes";
        return $"{roundsReach} {allNodes} in {FormatChanceInTime()} of runs";
    }

    private string FormatChanceInTime()
    {
        var contacts = GetFact("contacts");
        var isCertain = contacts == Nodes - 1 && GetInt("loss") == 0;
        if (isCertain)
        {
            return "100%";
        }

        var isImpossible = HasSetting("exchange", "push") && Math.Pow(1 + contacts, Deadline) < Nodes;
        return isImpossible ? "0%" : Prose.FormatChance(GetFact("chance-in-time"));
    }

    /// <summary>Draws the nodes that learn in a round. If there are more than rows, they share dots.</summary>
    private void DrawRound(LanesScene scene, int round, Dictionary<int, (int Row, int Round)> places)
    {
        var contacts = Spread.Rounds[round - 1].OrderBy(contact => places[contact.From].Row).ToList();
        var freeRows = Enumerable.Range(0, DotRows).ToList();
        var nodesPerDot = Math.Max(1, (contacts.Count + DotRows - 1) / DotRows);
        foreach (var dot in contacts.Chunk(nodesPerDot))
        {
            // Take the nearest row other than the sender's: an arrow along a row would run through earlier dots.
            var sender = places[dot[0].From];
            var row = freeRows.MinBy(freeRow => freeRow == sender.Row ? DotRows : Math.Abs(freeRow - sender.Row));
            freeRows.Remove(row);
            foreach (var contact in dot)
            {
                places[contact.To] = (row, round);
            }

            scene.Marks.Add(new Mark(row, round, dot.Length > 1 ? $"{dot.Length}" : ""));
            scene.Arrows.Add(new Arrow(sender.Row, row, sender.Round, round) { Known = round });
        }
    }

    private Moment NarrateRound(int round, string why)
    {
        var count = Spread.Known[round];
        var verb = count == 1 ? "knows" : "know";
        var progress = count == Nodes ? "every node knows" : $"{count} of {Nodes} {verb}";
        return NarrateAt(round, $"After {Prose.FormatCount(round, "round")}, {progress}.", why);
    }
}
