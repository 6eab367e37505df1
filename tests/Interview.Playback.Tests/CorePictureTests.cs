using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Interview.Playback.Narrators;
using Interview.Playback.Narrators.Elections;
using Interview.Playback.Narrators.Gossip;
using Interview.Playback.Narrators.Rings;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Tests;

public sealed class CorePictureTests
{
    [Theory]
    [InlineData("n=4&v=1&change=none")]
    [InlineData("n=4&v=1&change=add")]
    [InlineData("n=5&v=3&change=remove&leaving=2")]
    public void Each_key_on_the_ring_belongs_to_the_next_point_clockwise(string query)
    {
        var scene = Draw<RingScene>("ring", $"scheme=ring&{query}");
        var before = scene.Points!.Where(point => !scene.Adds || point.Server != scene.Changed).ToList();
        var after = scene.Points!.Where(point => scene.Adds || point.Server != scene.Changed).ToList();

        Assert.All(scene.Keys, key =>
        {
            Assert.Equal(Hash(key.Name), key.At, tolerance: 1e-6);
            Assert.Equal((before.Find(point => point.At >= key.At) ?? before[0]).Server, key.Before);
            Assert.Equal((after.Find(point => point.At >= key.At) ?? after[0]).Server, key.After);
        });
        Assert.Contains(scene.Points!, point => point.Server == 0 && Math.Abs(point.At - Hash("n0#0")) < 1e-6);
    }

    [Theory]
    [InlineData("mod")]
    [InlineData("slots")]
    [InlineData("rendezvous")]
    public void A_fifth_bucket_gets_a_fifth_of_the_keys_that_are_drawn(string scheme)
    {
        var keys = Draw<RingScene>("ring", $"scheme={scheme}&n=4&change=add").Keys;

        Assert.Equal(24, keys.Count);
        Assert.All(keys.CountBy(key => key.After), bucket => Assert.InRange(bucket.Value, 4, 5));
    }

    [Theory]
    [InlineData("push")]
    [InlineData("push-pull")]
    public void In_gossip_only_a_live_node_that_knew_before_the_round_passes_on_the_news(string exchange)
    {
        var scene = Draw<GossipScene>("gossip", $"down=4.7.10.14&deadline=15&exchange={exchange}");

        Assert.Equal([3, 6, 9, 13], scene.Down);
        Assert.All(scene.Down, node => Assert.Null(scene.LearnedIn[node]));
        Assert.All(scene.Rounds, (round, index) => Assert.All(round.Pushes.Concat(round.Pulls), contact =>
        {
            Assert.InRange(scene.LearnedIn[contact[0]] ?? -1, 0, index);
            Assert.Equal(index + 1, scene.LearnedIn[contact[1]]);
        }));
    }

    [Fact]
    public void The_crash_preset_of_gossip_shows_a_typical_run()
    {
        var (narrator, run) = Create("gossip", WidgetFrameTests.CreateWidget("gossip").Presets[1].Query);

        var scene = Assert.IsType<GossipScene>(narrator.Draw(narrator.Narrate("")));

        var mean = double.Parse(run.Find("expected-rounds")!.Value.Text, CultureInfo.InvariantCulture);
        Assert.NotEmpty(scene.Down);
        Assert.Equal(mean, scene.Rounds.Count, tolerance: 1);
    }

    [Fact]
    public void Play_takes_a_beginner_through_a_write_a_crash_and_an_election()
    {
        var (narrator, _) = Create("raft-election", "view=cluster");

        var story = narrator.Narrate("");

        Assert.Equal(
            ["Leader", "Write", "Copy", "Saved", "Crash", "Vote", "Wins", "Result"],
            story.Moments.Select(moment => moment.Name));
        Assert.Equal("", Assert.IsType<RaftScene>(narrator.DrawResult(story)).Plan.Acts);
    }

    private static double Hash(string text)
    {
#pragma warning disable CA5351 // The ring is defined by MD5.
        var digest = MD5.HashData(Encoding.UTF8.GetBytes(text));
#pragma warning restore CA5351
        return digest.Take(6).Reverse().Aggregate(0.0, (fraction, digit) => (fraction + digit) / 256);
    }

    private static TScene Draw<TScene>(string id, string query)
    {
        var (narrator, _) = Create(id, query);
        return Assert.IsType<TScene>(narrator.Draw(narrator.Narrate("")));
    }

    private static (Narrator Narrator, ScenarioRun Run) Create(string id, string query)
    {
        var scenario = ScenarioCatalog.Find(id)!;
        var settings = Settings.Read(scenario, query).Settings;
        var run = scenario.Run(settings, seed: 1);
        return (Narrator.Create(story: null, settings, run), run);
    }
}
