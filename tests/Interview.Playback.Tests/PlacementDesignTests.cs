using Interview.Playback.Narrators;
using Interview.Playback.Runs;
using static Interview.Playback.Tests.WidgetFrameTests;

namespace Interview.Playback.Tests;

public sealed class PlacementDesignTests
{
    [Theory]
    [InlineData("hot-key", "headroom=10", "shards", false)]
    [InlineData("hot-key", "", "exponent", true)]
    [InlineData("gossip", "", "nodes", true)]
    [InlineData("gossip", "", "fanout", false)]
    [InlineData("gossip", "fanout=2", "loss", true)]
    [InlineData("kv-cache", "", "answer", true)]
    [InlineData("error-budget", "", "incident", true)]
    [InlineData("error-budget", "", "objective", true)]
    [InlineData("feed-fan-out", "delivery=hybrid", "visits", true)]
    [InlineData("quorum", "n=5&r=3", "w", false)]
    public void Making_a_setting_worse_never_cures_a_failure(string id, string query, string name, bool isMoreWorse)
    {
        var widget = CreateWidget(id);
        var values = widget.Controls.Single(control => control.Name == name).Values;

        var fails = (isMoreWorse ? values : values.Reverse())
            .Select(value => ScenarioView.Parse(widget.Scenario, widget.Story, $"{name}={value}&{query}", RunCache))
            .Select(view => CreateFrame(widget, view.State.Settings.Query).Outcome == DesignOutcome.Breaks)
            .ToList();

        Assert.Equal(fails.Order(), fails);
        Assert.True(fails[^1]);
    }

    [Theory]
    [InlineData("ring", "scheme=maglev", "Holds")]
    [InlineData("ring", "scheme=maglev&n=100", "Holds")]
    [InlineData("ring", "scheme=mod", "Breaks")]
    [InlineData("redlock", "restart=with-fsync", "Lucky")]
    [InlineData("partition", "a=5", "Lucky")]
    public void The_color_judges_the_design(string id, string query, string outcome) =>
        Assert.Equal(outcome, CreateFrame(CreateWidget(id), query).Outcome.ToString());

    [Theory]
    [InlineData("partition", "a=3&b=2", 0, "a=1&b=2")] // A second cut, after S1.
    [InlineData("partition", "a=3&b=2", 2, "a=5&b=0")] // The cut heals.
    [InlineData("partition", "a=1&b=2", 3, "a=1&b=3")] // The nearer of two cuts moves.
    [InlineData("redlock", "", 2, "down=1&selected=3")]
    [InlineData("redlock", "down=1&selected=3", 2, "down=0&selected=")]
    [InlineData("ring", "", 1, "change=remove&leaving=2")]
    public void A_tap_changes_the_link_or_node_under_it(string id, string query, int target, string change) =>
        Assert.Equal(change, CreateFrame(CreateWidget(id), query).Taps[target]);

    [Fact]
    public void The_server_that_is_taken_off_a_ring_loses_the_keys_that_it_had()
    {
        const string Removal = "scheme=ring&change=remove&leaving=2";

        Assert.Equal(CountKeys("scheme=ring", "before")[..4], CountKeys(Removal, "before"));
        Assert.Equal(0, CountKeys(Removal, "after")[1]);
        Assert.InRange(CountKeys(Removal, "after").Sum(), 19_996, 20_004); // Each share is rounded.

        static int[] CountKeys(string query, string when) =>
        [
            .. CreateFrame(CreateWidget("ring"), query).Picture.GetProperty("servers").EnumerateArray()
                .Select(server => (int)Math.Round(20_000 * server.GetProperty(when).GetDouble())),
        ];
    }
}
