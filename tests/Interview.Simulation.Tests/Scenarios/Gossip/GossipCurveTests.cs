using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.Gossip;

namespace Interview.Simulation.Tests.Scenarios.Gossip;

public sealed class GossipCurveTests
{
    [Theory]
    [InlineData("", 1)]
    [InlineData("", 5)]
    [InlineData("nodes=128&fanout=3&exchange=push-pull&loss=20", 9)]
    [InlineData("nodes=2", 1)]
    public void The_curve_is_of_the_run_that_the_scenario_tells(string query, ulong seed)
    {
        var scenario = ScenarioCatalog.Find("gossip")!;
        var settings = Settings.Read(scenario, query).Settings;

        var curve = GossipCurve.Of(settings, seed);

        var last = curve.Known.Length - 1;
        Assert.Contains(
            scenario.Run(settings, seed).Trace.Events,
            told => Outline.Stated(told.Text).Take(3)
                .SequenceEqual([$"{last}", $"{curve.Known[^1]}", $"{curve.Nodes}"]));
        Assert.Equal(curve.Known[^1], curve.LearntIn.Count(round => round is not null));
        Assert.Equal(curve.Known[1], curve.LearntIn.Count(round => round <= 1));
    }
}
