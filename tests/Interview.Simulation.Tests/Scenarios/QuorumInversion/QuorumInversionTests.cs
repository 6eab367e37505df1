using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.QuorumInversion;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.QuorumInversion;

public sealed class QuorumInversionTests
{
    [Theory]
    [InlineData("", "2/3", "1/3", "2/9")]
    [InlineData("progress=2", "1", "0", "0")]
    [InlineData("progress=3", "1", "0", "0")]
    [InlineData("write-back=on", "2/3", "0", "0")]
    [InlineData("readers=leader", "0", "no first read is new", "0")]
    [InlineData("readers=leader&progress=2", "1", "0", "0")]
    [InlineData("readers=same-set", "2/3", "0", "0")]
    [InlineData("r=1", "1/3", "2/3", "2/9")]
    [InlineData("n=5&r=2&progress=1", "2/5", "3/5", "6/25")]
    [InlineData("n=5&w=3&r=3&progress=1", "3/5", "2/5", "6/25")]
    [InlineData("n=5&w=3&r=3&progress=2", "9/10", "1/10", "9/100")]
    [InlineData("n=4&w=3&r=2&progress=1", "1/2", "1/2", "1/4")]
    [InlineData("n=4&w=3&r=3&progress=1", "3/4", "1/4", "3/16")]
    [InlineData("n=5&w=4&r=2&progress=2", "7/10", "3/10", "21/100")]
    public void New_and_then_old_happens_as_often_as_the_hypergeometric_counts_say(
        string query, string firstNew, string secondOld, string inversion)
    {
        var run = Run(query);

        Assert.Equal(firstNew, run.Find("first-new")!.Value.Text);
        Assert.Equal(secondOld, run.Find("second-old")!.Value.Text);
        Assert.Equal(inversion, run.Find("inversion")!.Value.Text);
        Assert.True(run.Find("inversion")!.Value.IsMatchedBy(inversion));
    }

    [Fact]
    public void In_percent_it_is_22_point_2() => Assert.True(Run("").Find("inversion")!.Value.IsMatchedBy("22.2 %"));

    [Theory]
    [InlineData("r=1&write-back=on", "2/9")]
    [InlineData("n=4&r=2&write-back=on", "1/12")]
    [InlineData("n=5&r=2&progress=2&write-back=on", "9/100")]
    [InlineData("n=5&r=1&progress=3&write-back=on", "6/25")]
    [InlineData("n=5&r=3&write-back=on", "0")]
    public void Writing_back_is_of_no_use_where_two_read_sets_need_not_meet(string query, string inversion) =>
        Assert.Equal(inversion, Run(query).Find("inversion")!.Value.Text);

    [Fact]
    public void Every_pair_of_sets_run_on_the_cluster_reads_what_the_counting_says()
    {
        foreach (var query in (string[])
            ["", "write-back=on", "n=4&r=2&write-back=on", "n=5&r=3&progress=2", "readers=leader"])
        {
            var settings = Read(query);
            var model = new InversionModel(settings);
            var inverted = model.Pairs.Where(pair =>
                model.Run(pair.First, pair.Second) is { FirstIsNew: true, SecondIsNew: false });

            Assert.Equal(model.Inverted, inverted);
        }
    }

    [Fact]
    public void The_sampled_share_is_within_4_standard_errors()
    {
        var sampled = Run("").Find("inversion")!.Sampled!;

        Assert.InRange(sampled.Share, (2 / 9.0) - .012, (2 / 9.0) + .012);
    }

    [Theory]
    [InlineData("", false,
        "1 replica has the write: of 9 pairs of read quorums, 2 read the new value and then the old.")]
    [InlineData("progress=2", true, "2 replicas have the write: of 9 pairs of read quorums, 0 "
        + "read the new value and then the old.")]
    [InlineData("readers=leader", true, "1 replica has the write: of 1 pair of read quorums, 0 "
        + "read the new value and then the old.")]
    public void The_verdict_counts_the_pairs(string query, bool holds, string reason)
    {
        var verdict = Assert.Single(Run(query).Verdicts);

        Assert.Equal((holds, reason), (verdict.Holds, verdict.Reason));
    }

    // Only S1 has the write when the reads begin: reader 1 stores it on S3, where reader 2 finds it.
    [Fact]
    public void With_write_back_the_first_reader_stores_what_it_found_and_the_second_one_meets_it()
    {
        var told = Run("write-back=on").Lines();

        Assert.Equal(
            [
                "reader 1 receive from S3: 1 old",
                "S3 receive from reader 1: new 1 {value = new}",
                "reader 1 return: 1 new",
                "reader 2 receive from S2: 2 old",
                "reader 2 receive from S3: 2 new",
            ],
            new[] { 18, 24, 27, 35, 38 }.Select(index => told[index]));
        Assert.Equal(42, told.Length);
    }

    [Theory]
    [InlineData("write-back=on")]
    [InlineData("readers=same-set")]
    [InlineData("readers=leader&progress=2")]
    [InlineData("n=5&w=3&r=3&write-back=on")]
    public void A_run_that_keeps_the_promise_shows_it_on_the_new_value(string query)
    {
        var told = Run(query).Lines();

        Assert.Contains("reader 1 return: 1 new", told);
        Assert.Equal("reader 2 local: 2 new", told[^1]);
    }

    [Theory]
    [InlineData("progress=1", "old")]
    [InlineData("progress=2", "new")]
    [InlineData("progress=1&w=1", "new")]
    [InlineData("n=5&w=4&progress=3", "old")]
    public void A_leader_returns_a_write_once_as_many_replicas_have_it_as_a_write_needs(string query, string value)
    {
        var told = Run($"readers=leader&{query}").Lines();

        Assert.Contains($"reader 1 return: 1 {value}", told);
        Assert.Contains($"reader 2 return: 2 {value}", told);
        Assert.Equal(value == "new", told.Contains("writer return"));
    }

    [Theory]
    [InlineData("", Outcome.Violated)]
    [InlineData("write-back=on", Outcome.Holds)]
    [InlineData("readers=leader", Outcome.Holds)]
    [InlineData("r=1&write-back=on", Outcome.Violated)]
    [InlineData("r=3", Outcome.Holds)]
    [InlineData("progress=2", Outcome.Holds)]
    [InlineData("r=1&progress=2", Outcome.Violated)]
    [InlineData("readers=same-set", Outcome.Holds)]
    [InlineData("r=1&readers=same-set", Outcome.Holds)]
    public void A_search_through_all_orders_of_messages_agrees(string query, Outcome outcome)
    {
        var model = new QuorumInversionScenario().Model(Read(query));

        Assert.Equal(
            outcome,
            model.Search("no-new-then-old", new ExploreOptions(), TestContext.Current.CancellationToken).Outcome);
    }

    [Fact]
    public void A_steered_run_begins_with_the_write_where_the_settings_put_it()
    {
        var run = new QuorumInversionScenario().Model(Read("progress=2")).Start();

        Assert.Equal(
            ["value = new", "value = new", "value = old"],
            run.Trace.StateAfter(run.Trace.Events.Length - 1).Take(3).Select(lane =>
                $"{Assert.Single(lane).Variable} = {lane[0].Value}"));
        Assert.Contains(
            "writer return", run.Trace.Lines());
    }

    // The write is at S1. Reader 1 reads S1 and S2, and reader 2 reads S2 and S3: 4 requests, 4 replies, and 1 message
    // between the readers.
    [Fact]
    public void The_shortest_run_that_goes_back_takes_9_steps_and_says_so_at_the_last()
    {
        var model = new QuorumInversionScenario().Model(Read(""));
        var found = model.Search("no-new-then-old", new ExploreOptions(), TestContext.Current.CancellationToken);
        var run = model.Replay(found.Choices!.Value);

        Assert.Equal(9, run.Length);
        Assert.Equal(run.Trace.Events.Length - 1, run.Trace.FirstViolation());
        Assert.Equal(
            "reader 2 violation: new",
            run.Trace.Lines()[^1]);
        Assert.Equal("reader 2", run.Trace.Lanes[run.Trace.Events[^1].Lane].Id);
    }

    [Fact]
    public void A_run_ends_with_a_violation_exactly_when_the_promise_breaks_and_stays_short()
    {
        foreach (var query in Everything())
        {
            var run = Run(query);

            Assert.Equal(!run.Verdicts[0].Holds, run.Trace.Events[^1].Kind == TraceEventKind.Violation);
            Assert.InRange(run.Trace.Events.Length, 20, 70);
        }
    }

    [Fact]
    public void A_run_tells_who_asked_whom_and_what_came_back()
    {
        Assert.Equal(
            [
                "S1 local {value = old}",
                "S2 local {value = old}",
                "S3 local {value = old}",
                "writer invoke",
                "writer send: new S1",
            ],
            Run("").Lines().Take(5));
    }

    private static IEnumerable<string> Everything() =>
        from n in Enumerable.Range(3, 3)
        from r in Enumerable.Range(1, 3)
        from progress in Enumerable.Range(1, n)
        from readers in (string[])["random-sets", "same-set", "leader"]
        from back in (string[])["on", "off"]
        select $"n={n}&w={(n / 2) + 1}&r={r}&progress={progress}&readers={readers}&write-back={back}";

    private static ScenarioRun Run(string query) => new QuorumInversionScenario().Run(Read(query), 1);

    private static Settings Read(string query)
    {
        var reading = Settings.Read(new QuorumInversionScenario(), query);
        Assert.Empty(reading.Notices);
        return reading.Settings;
    }
}
