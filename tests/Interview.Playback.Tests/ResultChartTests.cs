using Interview.Playback.Drawing;
using Interview.Playback.Narrators;
using Interview.Playback.Narrators.Gossip;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Tests;

public sealed class ResultChartTests
{
    [Fact]
    public void Responses_freeze_from_when_the_cache_is_full_until_the_others_finish()
    {
        var scene = Draw<LoadScene>("kv-cache", "");

        // At 50 tokens a second, 200 responses fill the free 200,000 tokens in 20 s, and the first end after 60 s.
        var frozen = Assert.Single(scene.Phases);
        Assert.Equal((20, 60), (frozen.From, frozen.To));
        Assert.Equal(400_000, scene.Panels[0].Curves[0].Points.Max(point => point[1]));
    }

    [Fact]
    public void Between_two_nodes_gossip_takes_one_message()
    {
        var scene = Draw<GossipScene>("gossip", "nodes=2");

        var round = Assert.Single(scene.Rounds);
        Assert.Equal([0, 1], Assert.Single(round.Pushes));
        Assert.Equal(2, round.Known);
    }

    [Theory]
    [InlineData("cluster-size", "n=2&p=99&last=non-voter", "1", "2")]
    [InlineData("pbs", "spreads=on&delay=100&read-delay=50", "50", "40.4%")] // 2/3 × e^−0.5
    [InlineData("pbs", "spreads=on&read-delay=10000", "10,000", "<0.1%")]
    [InlineData("pbs", "w=2&r=2", "0", "0%")]
    public void One_column_shows_the_current_setting(string id, string query, string label, string value)
    {
        var current = Assert.Single(Draw<ClusterScene>(id, query).ColumnChart!.Columns, column => column.IsCurrent);

        Assert.Equal(label, current.Label);
        Assert.Equal(value, current.ValueText);
    }

    [Theory]
    [InlineData("read=local&isolation=3", 3000)]
    [InlineData("read=read-index", 0)]
    [InlineData("read=lease-slow-clock&lease-length=200&clock-rate=0.5", 400)]
    [InlineData("read=lease-slow-clock&clock-rate=0&isolation=3", 3000)]
    public void The_timeline_shows_how_long_the_old_leader_answers_alone(string query, double endMs) =>
        Assert.Equal(endMs, Draw<ClusterScene>("stale-leader", query).IntervalChart!.Intervals[0].To);

    private static TScene Draw<TScene>(string id, string query)
    {
        var scenario = ScenarioCatalog.Find(id)!;
        var settings = Settings.Read(scenario, query).Settings;
        var narrator = Narrator.Create(story: null, settings, scenario.Run(settings, seed: 1));
        return Assert.IsType<TScene>(narrator.Draw(narrator.Narrate("")));
    }
}
