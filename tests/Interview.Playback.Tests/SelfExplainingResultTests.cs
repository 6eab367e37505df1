using Interview.Playback.Drawing;
using Interview.Playback.Narrators;
using Interview.Playback.Narrators.Placements;
using Interview.Playback.Tests.Headlines;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Tests;

/// <summary>A result's headline and picture show what goes wrong, and agree with each other.</summary>
public sealed class SelfExplainingResultTests
{
    [Theory]
    [InlineData("routing=sticky-failover", 4)] // After 15, replica B shows 11, 12, 13, 14.
    [InlineData("routing=alternate", 5)]
    public void The_headline_counts_the_reads_that_are_red(string query, int count)
    {
        var scene = Draw<LanesScene>("monotonic-reads", query);

        Assert.Equal(count, scene.Marks.Count(mark => mark.Look == SceneStyle.Wrong));
        Assert.Contains(
            $"{count} of your 10 reads", new Headline("monotonic-reads", query).Sentence, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("retry-storm", "", "Peak calls per second", "Tries if")]
    [InlineData("backlog", "rate=80&capacity=100&later=80", "Time to drain", "M/M/1")]
    [InlineData("quorum", "w=1", "One disk failure", "0 lost disks")]
    public void Figures_make_sense_without_a_question(string id, string query, string label, string unwanted)
    {
        var figures = CreateNarrator(id, query).Summarize().Figures;

        Assert.Contains(figures, figure => figure.Label == label);
        Assert.DoesNotContain(unwanted, string.Join(' ', figures), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("reconnect=backoff", true)]
    [InlineData("reconnect=backoff&clients=10000", true)]
    [InlineData("reconnect=backoff&clients=5000", false)]
    [InlineData("reconnect=every-second", false)]
    [InlineData("reconnect=jitter", false)]
    public void Only_an_overload_under_plain_backoff_blames_equal_waits(string query, bool blames) => Assert.Equal(
        blames, new Headline("reconnect-storm", query).Sentence.Contains("together", StringComparison.Ordinal));

    [Fact]
    public void The_cache_race_numbers_its_steps() => Assert.Equal(
        ["1. read $40", "2. write $45", "3. delete", "4. store $40"],
        Draw<LanesScene>("cache-race", "").Arrows.Select(arrow => arrow.Text.Split('|')[0]));

    [Theory, InlineData(40, false), InlineData(60, true)]
    public void An_incident_fills_the_error_budget(int minutes, bool isOver)
    {
        var meter = Draw<MeterScene>("error-budget", $"objective=99.9&available=100&errors=100&incident={minutes}");

        Assert.Equal(43.2, meter.Limit, precision: 6); // 0.1% of 30 days
        Assert.Equal(minutes, meter.Parts.Sum(part => part.Amount), precision: 6);
        Assert.Equal(isOver, meter.IsOver);
    }

    [Theory, InlineData("push", true, 300_000), InlineData("pull", false, 984_375)]
    public void The_feed_shows_one_post_and_the_whole_load(string delivery, bool isCopied, double operations)
    {
        var feed = Draw<FeedScene>("feed-fan-out", $"delivery={delivery}");

        Assert.Equal(isCopied, feed.IsCopied);
        Assert.Equal(operations, feed.Load.Parts.Sum(part => part.Amount), precision: 0);
    }

    [Theory]
    [InlineData("copy-first", "number lost")]
    [InlineData("early-copy", "number lost")]
    [InlineData("deploy-first", "see Ben")]
    [InlineData("two-deploys", "see Ben")]
    [InlineData("rename", "sign-up fails")]
    public void The_sample_row_has_the_problem_of_the_plan(string plan, string problem) => Assert.Contains(
        problem, DrawJson("rolling-deploy", $"plan={plan}"), StringComparison.Ordinal);

    [Theory]
    [InlineData("adopt=on", "adopts X, X chosen, X chosen")]
    [InlineData("adopt=off", "ignores X, Y chosen, X chosen")]
    [InlineData("adopt=on&majority=bc", "keeps Y, Y chosen, outbid")]
    public void Paxos_shows_what_the_proposers_make_of_the_replies(string query, string reactions)
    {
        var scene = Draw<LanesScene>("paxos", query);

        var marks = scene.Marks.Where(mark => mark.At > 1 && (mark.Lane == 0 || mark.Lane == scene.Lanes.Count - 1));
        Assert.Equal(reactions, string.Join(", ", marks.Select(mark => mark.Name.Split('|')[0])));
    }

    [Theory, InlineData("fast-sender"), InlineData("even-clocks"), InlineData("three-processes")]
    public void A_message_points_forward_whatever_the_wall_clocks_say(string script) => Assert.All(
        Draw<LanesScene>("hlc", $"script={script}&ahead-a=50").Arrows,
        arrow => Assert.True(arrow.Leaves < arrow.Arrives));

    [Fact]
    public void A_hybrid_timestamp_stands_beside_the_wall_clock_that_it_overtakes() => Assert.Contains(
        Draw<LanesScene>("hlc", "stamp=hybrid").Marks, mark => mark is { Text: "2", Name: "(10,2)", Dial: not null });

    [Fact]
    public void Both_clocks_are_read_at_the_first_write() => Assert.Equal(
        ["300 s", "0 s", "120 s"],
        Draw<LanesScene>("lww-skew", "skew=300&delay=120").Marks.Select(mark => mark.Name));

    [Fact]
    public void A_clock_that_is_set_back_rises_through_the_same_readings_twice() => Assert.Equal(
        ["700 ms", "700 ms", null],
        Draw<LanesScene>("unique-ids", "set-back=300").Ramps.Select(ramp => ramp.LowText));

    [Fact]
    public void A_queue_builds_behind_each_attempt_at_the_lock() => Assert.Equal(
        [(0, 0.5), (10.5, 11), (21, 21)], // Each attempt waits for 0.5 s, and the next comes 10 s later.
        Draw<LanesScene>("schema-change", "report=20&lock-timeout=500").Ramps.Select(ramp => (ramp.From, ramp.To)));

    private static string DrawJson(string id, string query) => Draw<StageScene>(id, query).ToJson().ToJsonString();

    private static TScene Draw<TScene>(string id, string query)
    {
        var narrator = CreateNarrator(id, query);
        return Assert.IsType<TScene>(narrator.DrawResult(narrator.Narrate("")), exactMatch: false);
    }

    private static Narrator CreateNarrator(string id, string query)
    {
        var scenario = ScenarioCatalog.Find(id)!;
        var settings = Settings.Read(scenario, query).Settings;
        return Narrator.Create(story: null, settings, scenario.Run(settings, seed: 1));
    }
}
