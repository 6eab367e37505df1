using Interview.Architecture.Tests;
using Interview.Playback.Drawing;
using Interview.Playback.Narrators;
using Interview.Playback.Widgets;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Tests;

public sealed class LoadAndLogResultTests
{
    [Theory]
    [InlineData("backlog?rate=150", "Breaks", "(150/s − 100/s) × 60 s ÷ 100/s = 30 s")]
    [InlineData("backlog?bounded=on&capacity=150", "Unavailable", "500 ÷ 150/s ≈ 3.33 s")]
    [InlineData("backlog?bounded=on&rate=50&later=200", "Unavailable", "orders are turned away")]
    [InlineData("circuit-breaker?breaker=consecutive&outage=100", "Holds", "3 failed trial calls = 8")]
    [InlineData("error-budget?objective=99&incident=0", "Holds", "30 days = 432 min")]
    [InlineData("health-checks?interval=2", "Holds", "1/5 = 1,200 failed")]
    [InlineData("kv-cache?answer=1000", "Holds", "= 400,000 ≤ 400,000")]
    [InlineData("rate-limit?limit=205&nodes=2", "Breaks", "2 × (205 at 0:59 + 205 at 1:00) = 820")]
    [InlineData("rate-limit?algorithm=token-bucket&burst=5", "Holds", "cut off after 5")]
    [InlineData("reconnect-storm?reconnect=jitter&wait=8", "Unavailable", "= 6,250 > 5,000")]
    [InlineData("retry-storm?load=50", "Holds", "50 retries = 100 ≤ 100")]
    [InlineData("retry-storm?load=51", "Breaks", "51 retries = 102 > 100")]
    [InlineData("stampede?rate=251", "Breaks", "rounds up to 51 queries")]
    [InlineData("stampede?rate=100", "Unavailable", "20 queries at once, and wastes work")]
    [InlineData("stampede?policy=xfetch&remaining=200", "Unavailable", "36.8% of requests")] // 1/e
    [InlineData("hot-key?shards=1", "Holds", "gets 100% of all requests")]
    [InlineData("lsm-tree?rate=72", "Breaks", "× 14 writes per byte = 1,008 > 1,000")]
    [InlineData("ring?n=9", "Breaks", "90% of all keys move")] // 1 − 1 ÷ 10
    [InlineData("doc-editor?mode=version-check&last=b", "Unavailable", "rejects B's save")]
    [InlineData("failover-loss?lag=2.5", "Breaks", "= 2,500 lost")]
    [InlineData("raft-leader-crash?acknowledged=on", "Breaks", "no commit, so no answer")]
    [InlineData("rolling-deploy?pods=5", "Breaks", "5 + … + 1 = 15")]
    [InlineData("unique-ids?scheme=random&ids=2&bits=16", "Breaks", "1 in 65,536")]
    public void The_result_follows_the_settings(string link, string outcome, string text)
    {
        var parts = link.Split('?');
        var scenario = ScenarioCatalog.Find(parts[0])!;
        var story = ShippedContent.Bank.Stories.Single(story => story.Slug == scenario.Id);

        var frame = WidgetFrame.Create(
            new WidgetDefinition(scenario, story),
            Settings.Read(scenario, parts[1]).Settings,
            settings => scenario.Run(settings, seed: 1));

        Assert.Equal(Enum.Parse<DesignOutcome>(outcome), frame.Outcome);
        var shown = string.Concat(frame.Sentence.Concat(frame.Formula).Select(span => span.Text))
            + string.Concat(frame.Figures.Select(figure => figure.Value)) + frame.Hint;
        Assert.Contains(text, shown, StringComparison.Ordinal);
    }

    [Fact]
    public void Rounding_does_not_hide_that_a_value_exceeds_its_limit() =>
        Assert.Equal("≈ 100.03 >", Equation.FormatComparison(100.031, 100));
}
