using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.Gossip;
using static Interview.Playback.Drawing.LoadScene;

namespace Interview.Playback.Narrators.Loads;

/// <summary>Draws one run against the average, above the odds for all runs. Its clock counts rounds.</summary>
internal sealed class GossipNarrator : Narrator
{
    private const int MaxNarratedRounds = 10;
    private const double MinVisiblePercent = 0.001;

    private int Nodes => GetInt("nodes");

    private int Deadline => GetInt("deadline");

    private GossipCurve Spread => field ??= GossipCurve.Of(Settings, Run.Id.Seed);

    private string Odds =>
        $"{Prose.FormatCount(Deadline, "round reaches", "rounds reach")} {(Nodes == 2 ? "both" : $"all {Nodes}")} "
        + $"nodes in {Prose.FormatChance(GetFact("chance-in-time"))} of runs";

    public override ScenarioResult Summarize() => new(
        GetOutcome(),
        IsKept ? $"{Odds}." : $"{Odds}, short of the 99% goal.",
        $"[deadline|{Prose.FormatCount(Deadline, "round")}] {(IsKept ? "≥" : "<")} "
            + $"{GetFact("almost-sure-rounds")} needed for 99% of runs",
        CreateFigure("On average", "expected-rounds"),
        CreateFigure("For 99% of runs", "almost-sure-rounds"),
        CreateFigure("Per node per round", "contacts"));

    public override StageScene Draw(Situation situation) => new LoadScene(
        "rounds",
        new Panel(
            $"Nodes that know, out of {Nodes}",
            CreateCurve(CurveKind.Amount, "in this run", Spread.Known.Select(count => (double)count)),
            CreateCurve(CurveKind.Demand, "on average", Spread.Expected) with { Hue = 4 }),
        new Panel(
            "Runs that haven't reached every node",
            CreateCurve(CurveKind.Amount, "in 100 runs", ListMissPercents()) with { Hue = 3 }))
    {
        End = Deadline,
        MinTickStep = 1,
    };

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return NarrateAt(
            0,
            $"One of {Nodes} nodes has news.",
            $"In each round, a node that knows tells {Prose.FormatCount(GetFact("contacts"), "random node")}"
            + $"{(HasSetting("exchange", "push") ? "" : ", and a node that doesn't know asks around")}.");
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

        var conclusion = IsKept ? "That meets the goal of 99%." : $"For 99%, you need {GetFact("almost-sure-rounds")}.";
        yield return NarrateRound(Spread.Rounds.Length, $"{Odds}. {conclusion}");
    }

    private static Curve CreateCurve(CurveKind kind, string name, IEnumerable<double> values) =>
        new(kind, name, [.. values.Select((value, round) => new[] { round, value })]) { IsSloped = true };

    private IEnumerable<double> ListMissPercents()
    {
        var distribution = GossipScenario.CreateRumor(Settings).Rounds;
        var percent = 100.0;
        for (var round = 0; round <= Deadline && percent >= MinVisiblePercent; round++)
        {
            percent = 100 * (1 - distribution.ChanceWithin(round));
            yield return percent;
        }
    }

    private Moment NarrateRound(int round, string why)
    {
        var count = Spread.Known[round];
        var progress = count == Nodes ? "every node knows" : $"{count} of {Nodes} {(count == 1 ? "knows" : "know")}";
        return NarrateAt(round, $"After {Prose.FormatCount(round, "round")}, {progress}.", why);
    }
}
