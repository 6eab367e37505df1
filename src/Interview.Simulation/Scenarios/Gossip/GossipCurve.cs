using System.Collections.Immutable;
using Interview.Simulation.Formulas.Detection;

namespace Interview.Simulation.Scenarios.Gossip;

/// <summary>Chart data for the <c>gossip</c> scenario: how a rumor spreads, round by round.</summary>
/// <param name="Expected">The mean number of informed nodes after each round, starting with 1 at round 0.</param>
/// <param name="Rounds">Which node informed which in each round. Node 0 starts with the rumor.</param>
/// <param name="Nodes">How many nodes there are.</param>
/// <param name="Deadline">The rounds allowed.</param>
public sealed record GossipCurve(
    ImmutableArray<double> Expected, ImmutableArray<ImmutableArray<Learning>> Rounds, int Nodes, int Deadline)
{
    /// <summary>The number of informed nodes after each round of this run, starting with 1 at round 0.</summary>
    public ImmutableArray<int> Known
    {
        get
        {
            List<int> known = [1];
            foreach (var round in Rounds)
            {
                known.Add(known[^1] + round.Length);
            }

            return [.. known];
        }
    }

    /// <summary>The round in which each node learns the rumor: 0 for the source, or null if it never does.</summary>
    public ImmutableArray<int?> LearntIn
    {
        get
        {
            var rounds = new int?[Nodes];
            rounds[0] = 0;
            foreach (var (round, learnt) in Rounds.Index())
            {
                foreach (var learning in learnt)
                {
                    rounds[learning.To] = round + 1;
                }
            }

            return [.. rounds];
        }
    }

    /// <summary>Computes the rumor's expected spread, and the sample run that the scenario shows.</summary>
    /// <param name="settings">Settings of the scenario <c>gossip</c>.</param>
    /// <param name="seed">The random seed for the sample run.</param>
    public static GossipCurve Of(Settings settings, ulong seed)
    {
        var deadline = settings.Whole(GossipScenario.Deadline);
        var rumor = GossipScenario.CreateRumor(settings);
        var exact = rumor.Rounds;
        var roundsNeeded = exact.RoundsFor(GossipScenario.TargetProbability);
        var rounds = GossipScenario.Spread(rumor, deadline, roundsNeeded <= deadline, GossipScenario.Streams(seed).Run);
        return new(
            exact.MeanKnowing(Math.Max(deadline, roundsNeeded)),
            [.. rounds.Select(round => round.Learned)],
            rumor.Nodes,
            deadline);
    }
}
