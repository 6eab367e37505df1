using System.Collections.Immutable;
using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Formulas.Detection;
using Interview.Simulation.Scenarios.Gossip;

namespace Interview.Playback.Narrators.Gossip;

internal sealed class GossipNarrator : Narrator<ImmutableArray<GossipRound>>
{
    private const int MaxNarratedRounds = 16;
    private const int MaxNodesInCircle = 32;

    private int Nodes => GetInt("nodes");

    private int Deadline => GetInt("deadline");

    private IReadOnlyList<int> Down => field ??= CrashedNodes.Parse(Settings.Text("down"), Nodes);

    private int Live => Nodes - Down.Count;

    private bool Pulls => HasSetting("exchange", "push-pull");

    private int Known => Scene.Rounds[^1].Known;

    private GossipScene Scene => field ??= CreateScene();

    public override ScenarioResult Summarize() => new(
        GetOutcome(),
        DescribeRun(),
        ExplainOdds(),
        CreateFigure("On average", "expected-rounds"),
        CreateFigure("For 99% of runs", "almost-sure-rounds"),
        CreateFigure("Per node per round", "contacts"))
    {
        Hint = Advise().Hint,
        SuggestedSetting = Advise().Setting,
        Taps = Nodes > MaxNodesInCircle ? [] : [.. Enumerable.Range(1, Nodes - 1).Select(ToggleCrash)],
        ReplayFrom = 0,
    };

    public override StageScene Draw(Situation situation) => Scene;

    protected override IEnumerable<Moment> BuildMoments()
    {
        var rule = $"In each round, a node that knows tells {Prose.FormatCount(GetFact("contacts"), "random node")}";
        if (Pulls)
        {
            rule += ", and a node that doesn't know asks around";
        }

        yield return NarrateAt(0, $"One of {Nodes} nodes has news.", $"{rule}.") with { Name = "Start" };
        for (var round = 1; round < Math.Min(Result.Length, MaxNarratedRounds); round++)
        {
            var (learned, wasted) = Result[round - 1];
            var contacts = Prose.FormatCount(learned.Length + wasted.Length, "contact");
            var waste = $"{wasted.Length} of {contacts} brought no news.";
            yield return NarrateRound(round, wasted.IsEmpty ? "Every contact brought news." : waste);
        }

        yield return NarrateRound(Result.Length, RemoveColors(ExplainOdds()));
    }

    private GossipScene CreateScene()
    {
        var learnedIn = new int?[Nodes];
        learnedIn[0] = 0;
        var rounds = new List<GossipScene.Contacts>();
        foreach (var (learned, wasted) in Result)
        {
            foreach (var learning in learned)
            {
                learnedIn[learning.To] = rounds.Count + 1;
            }

            rounds.Add(new GossipScene.Contacts(
                learnedIn.Count(round => round is not null),
                [.. learned.Where(learning => !learning.IsPull).Select(ToPair)],
                [.. learned.Where(learning => learning.IsPull).Select(ToPair)],
                Nodes > MaxNodesInCircle ? [] : [.. wasted.Select(contact => (int[])[contact.Caller, contact.Peer])]));
        }

        var crashesLeft = Live - CrashedNodes.MinLiveNodes;
        return new GossipScene(learnedIn, Down, rounds)
        {
            End = rounds.Count,
            CrashesLeft = crashesLeft,
            Suggested = InvariantHolds && Down.Count == 0 && crashesLeft > 0 ? (Nodes / 4) + 1 : null,
        };

        static int[] ToPair(Learning learning) => [learning.From, learning.To];
    }

    private string ToggleCrash(int node) =>
        $"down={CrashedNodes.Format(Down.Contains(node) ? Down.Except([node]) : Down.Append(node))}";

    private string DescribeRun()
    {
        var roundsReach = Prose.FormatCount(Result.Length, "round reaches", "rounds reach");
        var all = Live == 2 ? "both" : $"all {Live}";
        if (Known < Live)
        {
            return $"{roundsReach} only {Known} of {Live} {(Down.Count > 0 ? "live nodes" : "nodes")}.";
        }

        if (Down.Count > 0)
        {
            return $"With {Prose.FormatCount(Down.Count, "node")} down, {roundsReach} {all} that are left.";
        }

        var peers = Prose.FormatCount(GetFact("contacts"), "random peer");
        return Pulls
            ? $"Each node tells or asks {peers}, and {roundsReach} {all}."
            : $"Each node that knows tells {peers}, and {roundsReach} {all}.";
    }

    private string ExplainOdds()
    {
        var needed = GetFact("almost-sure-rounds");
        if (InvariantHolds)
        {
            return $"That's {(Known < Live ? "a rare" : "one")} run. "
                + $"99% of runs need at most {Prose.FormatCount(needed, "round")}.";
        }

        return $"{FormatLateRuns()} runs need more than [deadline|{Prose.FormatCount(Deadline, "round")}]. "
            + $"To be 99% sure, allow {needed}.";
    }

    private string FormatLateRuns()
    {
        var isImpossible = !Pulls && Math.Pow(1 + GetFact("contacts"), Deadline) < Live;
        if (isImpossible)
        {
            return "All";
        }

        var late = 1 - GetFact("chance-in-time");
        return late switch
        {
            >= 0.995 => "Nearly all",
            < 0.015 => "Over 1% of",
            _ => $"{Prose.FormatPercent(Math.Round(late, 2))} of",
        };
    }

    private (string Hint, string? Setting) Advise()
    {
        if (InvariantHolds)
        {
            var key = Nodes > MaxNodesInCircle
                ? "The brighter it is, the sooner it learned."
                : "A number is the round in which it learned.";
            return ($"Tap a node to crash it. {key}", null);
        }

        return Pulls
            ? ("Raise the fanout, or allow more rounds.", "fanout")
            : ("A node only learns if someone happens to pick it. Try Push and pull.", "exchange");
    }

    private Moment NarrateRound(int round, string why)
    {
        var count = Scene.Rounds[round - 1].Known;
        var verb = count == 1 ? "knows" : "know";
        var progress = count == Live ? "every live node knows" : $"{count} of {Live} {verb}";
        return NarrateAt(round, $"After round {round}, {progress}.", why) with { Name = $"{round}" };
    }
}
