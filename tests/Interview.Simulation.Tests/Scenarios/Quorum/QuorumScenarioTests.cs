using System.Collections.Immutable;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.Quorum;

namespace Interview.Simulation.Tests.Scenarios.Quorum;

public sealed class QuorumScenarioTests
{
    [Theory]
    [InlineData("n=3&w=2&r=2&down=0", "both")]
    [InlineData("n=3&w=2&r=2&down=1", "both")]
    [InlineData("n=3&w=2&r=2&down=2", "neither")]
    [InlineData("n=3&w=3&r=1&down=1", "reads only")]
    [InlineData("n=3&w=1&r=3&down=1", "writes only")]
    [InlineData("n=3&w=2&r=2&down=2&sloppy=on", "writes only")]
    [InlineData("n=3&w=2&r=1&down=2&sloppy=on", "both")]
    [InlineData("n=3&w=1&r=1&down=3", "neither")]
    [InlineData("n=6&w=4&r=4&down=3", "neither")]
    public void Operations_work_while_they_find_their_quorum(string query, string works) =>
        Assert.Equal(works, Fact(query, "works").Text);

    [Theory]
    [InlineData("n=3&w=2&r=2", "1", "1", "1", "0")]
    [InlineData("n=3&w=1&r=1", "0", "2", "2", "2/3")]
    [InlineData("n=3&w=3&r=1", "1", "0", "2", "0")]
    [InlineData("n=3&w=2&r=1", "0", "1", "2", "1/3")]
    [InlineData("n=4&w=3&r=3", "2", "1", "1", "0")]
    [InlineData("n=4&w=2&r=2", "0", "2", "2", "1/6")]
    [InlineData("n=5&w=3&r=3", "1", "2", "2", "0")]
    [InlineData("n=5&w=2&r=2", "0", "3", "3", "3/10")]
    public void The_facts_are_the_known_ones(string query, string overlap, string writes, string reads, string miss)
    {
        var run = Run(query, 1);

        Assert.Equal(
            [overlap, writes, reads, miss],
            ((string[])["overlap", "write-tolerates", "read-tolerates", "miss"]).Select(run.Fact));
    }

    [Theory]
    [InlineData("n=3&w=1&r=1", "2/3", "2/3")]
    [InlineData("n=3&w=1&r=1&down=1", "1/2", "2/3")]
    [InlineData("n=3&w=1&r=1&down=2", "0", "2/3")]
    [InlineData("n=5&w=2&r=2&down=1", "1/6", "3/10")]
    [InlineData("n=3&w=2&r=2&down=2", "no write", "no write")]
    [InlineData("n=3&w=1&r=3&down=1", "no read", "0")]
    [InlineData("n=3&w=2&r=2&down=2&sloppy=on", "no read", "1/3")]
    [InlineData("n=5&w=3&r=3&down=3&sloppy=on", "no read", "1/10")]
    [InlineData("n=3&w=2&r=1&down=2&sloppy=on", "0", "2/3")]
    [InlineData("n=3&w=1&r=1&down=3&sloppy=on", "no read", "1")]
    public void A_chance_that_does_not_exist_is_a_word_and_not_0(string query, string now, string afterReturn)
    {
        Assert.Equal(now, Fact(query, "miss-now").Text);
        Assert.Equal(afterReturn, Fact(query, "miss-after-return").Text);
    }

    [Fact]
    public void The_chance_to_miss_is_sampled_beside_the_closed_form()
    {
        var fact = Run("n=3&w=1&r=1", 7).Find("miss")!;

        Assert.Equal("2/3", fact.Value.Text);
        Assert.InRange(fact.Sampled!.Share, .65, .68);
    }

    [Fact]
    public void Every_fact_says_how_it_comes_about() =>
        Assert.All(EveryRun, run => Assert.DoesNotContain(run.Facts, fact => fact.Steps.IsEmpty));

    [Theory]
    [InlineData("", false, "W + R = 1 + 1 = 2, not more than N = 3: of 3 read quorums among the replicas that are "
        + "up, 2 miss the write.")]
    [InlineData("n=3&w=2&r=2", true, "W + R = 2 + 2 = 4, more than N = 3: every read quorum sees the write.")]
    [InlineData("n=3&w=2&r=2&down=2", true,
        "No guarantee applies: a write needs 2 replicas and finds 1, so none is acknowledged.")]
    [InlineData("n=3&w=2&r=2&down=2&sloppy=on", false,
        "1 stand-in acknowledged, so 1 of the N replicas holds the write, and 1 + R = 3, not more than N = 3: once "
        + "the replicas that were down are back, and before the write is handed to them, of 3 possible read quorums, 1 "
        + "misses the write.")]
    [InlineData("n=3&w=1&r=3&down=1", true, "W + R = 1 + 3 = 4, more than N = 3. Now no read works: it needs 3 "
        + "replicas and finds 2. Once the others are back, every read quorum sees the write.")]
    public void The_verdict_gives_its_reason_in_numbers(string query, bool holds, string reason)
    {
        var verdict = Assert.Single(Run(query, 1).Verdicts);

        Assert.Equal(reason, verdict.Reason);
        Assert.Equal(holds, verdict.Holds);
    }

    [Fact]
    public void A_strict_quorum_keeps_its_promise_exactly_when_it_overlaps_or_nothing_is_acknowledged()
    {
        foreach (var run in ListRuns(isSloppy: false))
        {
            var overlaps = run.Find("overlap")!.Value != new WholeValue(0);
            var works = run.Find("works")!.Value.Text;

            Assert.Equal(overlaps || works is "reads only" or "neither", run.Verdicts.Single().Holds);
        }
    }

    [Fact]
    public void A_sloppy_quorum_breaks_where_stand_ins_leave_too_few_copies()
    {
        foreach (var run in ListRuns(isSloppy: true))
        {
            var settings = Read(run.Id.Parameters);
            var (n, w, r) = (settings.Whole("n"), settings.Whole("w"), settings.Whole("r"));
            var copies = Math.Min(w, n - settings.Whole("down"));

            Assert.Equal(copies + r > n, run.Verdicts.Single().Holds);
        }
    }

    [Fact]
    public void Replicas_that_go_down_after_the_write_can_stop_a_read_but_do_not_change_the_overlap()
    {
        var cases =
            from n in Enumerable.Range(1, 5)
            from w in Enumerable.Range(1, n)
            from r in Enumerable.Range(1, n)
            from down in Enumerable.Range(1, w)
            select (N: n, W: w, R: r, Down: down);

        Assert.All(cases, item =>
        {
            var run = Run($"n={item.N}&w={item.W}&r={item.R}&holders-down={item.Down}", 1);
            var canRead = item.N - item.Down >= item.R;

            Assert.Equal(canRead ? "both" : "writes only", run.Fact("works"));
            Assert.Equal(item.W + item.R > item.N, run.Verdicts.Single().Holds);
        });
    }

    [Fact]
    public void The_numbers_of_read_sets_and_the_chances_agree()
    {
        foreach (var run in EveryRun)
        {
            var placement = QuorumModel.Place(Read(run.Id.Parameters), run.Id.Seed);

            Assert.Equal(Chance(placement.WhileDown), run.Value("miss-now") as FractionValue);
            Assert.Equal(Chance(placement.AfterReturn), run.Value("miss-after-return") as FractionValue);
        }
    }

    /// <summary>One run per setting, each with its own seed. Cached, because each draws 20,000 samples.</summary>
    internal static ImmutableArray<ScenarioRun> EveryRun { get; } =
        [.. EverySetting().Select((query, index) => Run(query, (ulong)index))];

    /// <summary>Combines the settings that apply before the write. The others have their own tests.</summary>
    internal static IEnumerable<string> EverySetting() =>
        from n in Enumerable.Range(1, 5)
        from w in Enumerable.Range(1, n)
        from r in Enumerable.Range(1, n)
        from down in Enumerable.Range(0, n + 1)
        from sloppy in (string[])["off", "on"]
        select $"n={n}&w={w}&r={r}&down={down}&sloppy={sloppy}";

    internal static ScenarioRun Run(string query, ulong seed) => new QuorumScenario().Run(Read(query), seed);

    internal static Settings Read(string query)
    {
        var reading = Settings.Read(
            new QuorumScenario(),
            query.Split('&', StringSplitOptions.RemoveEmptyEntries)
                .Select(pair => pair.Split('='))
                .Select(pair => KeyValuePair.Create(pair[0], pair[1])));
        Assert.Empty(reading.Notices);
        return reading.Settings;
    }

    private static List<ScenarioRun> ListRuns(bool isSloppy)
    {
        var runs = EveryRun.Where(run => Read(run.Id.Parameters).IsOn("sloppy") == isSloppy).ToList();
        Assert.NotEmpty(runs);
        return runs;
    }

    private static FractionValue? Chance(ReadSetCount? sets) =>
        sets is null ? null : new FractionValue(Fraction.Of(sets.Missing, sets.Missing + sets.Seeing));

    private static FactValue Fact(string query, string name) =>
        Run(query, 1).Find(name)!.Value;
}
