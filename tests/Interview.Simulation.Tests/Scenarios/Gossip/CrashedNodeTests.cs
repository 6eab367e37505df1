using System.Globalization;
using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios.Gossip;

public sealed class CrashedNodeTests
{
    private const int Trials = 20_000;

    private static readonly IScenario Scenario = ScenarioCatalog.Find("gossip")!;

    [Theory]
    [InlineData(16, "4.7.10.14", "push")]
    [InlineData(16, "4.7.10.14", "push-pull")]
    [InlineData(5, "2.3.4", "push")]
    public void The_odds_match_a_simulation_in_which_calls_to_crashed_nodes_are_lost(
        int nodes, string down, string exchange)
    {
        var random = new Random(122);
        var crashed = down.Split('.').Select(node => int.Parse(node, CultureInfo.InvariantCulture) - 1).ToHashSet();
        var rounds = Enumerable.Range(0, Trials)
            .Select(_ => CountRounds(nodes, crashed, pulls: exchange == "push-pull", random))
            .ToList();

        var run = Scenario.Run(
            Settings.Read(Scenario, $"nodes={nodes}&down={down}&exchange={exchange}&deadline=6").Settings, seed: 1);

        Assert.Equal(rounds.Average(), GetFact("expected-rounds"), tolerance: 0.08);
        Assert.Equal((double)rounds.Count(count => count <= 6) / Trials, GetFact("chance-in-time"), tolerance: 0.012);

        double GetFact(string name) => double.Parse(run.Find(name)!.Value.Text, CultureInfo.InvariantCulture);
    }

    private static int CountRounds(int nodes, HashSet<int> crashed, bool pulls, Random random)
    {
        var informed = new HashSet<int> { 0 };
        var rounds = 0;
        for (; informed.Count < nodes - crashed.Count; rounds++)
        {
            var before = informed.ToHashSet();
            foreach (var caller in Enumerable.Range(0, nodes).Except(crashed))
            {
                var peer = (caller + random.Next(1, nodes)) % nodes;
                if (before.Contains(caller) && !crashed.Contains(peer))
                {
                    informed.Add(peer);
                }

                if (pulls && before.Contains(peer))
                {
                    informed.Add(caller);
                }
            }
        }

        return rounds;
    }
}
