using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios.UniqueIds;

public sealed class UniqueIdsScenarioTests
{
    [Theory]
    [InlineData("", "10000", "1000", "1", "0", "1000", false)]
    [InlineData("set-back=0", "10000", "0", "0", "0", "0", true)]
    [InlineData("set-back=1000", "10000", "5000", "1", "0", "5000", false)]
    [InlineData("scheme=clock-checked", "9000", "0", "0", "200", "0", true)]
    [InlineData("scheme=same-number", "20000", "10000", "1", "0", "10000", false)]
    [InlineData("scheme=random", "100000", "1.1641", "68.78%", "0", "no order", false)]
    [InlineData("scheme=random&ids=10000", "10000", "0.01164", "1.157%", "0", "no order", false)]
    [InlineData("scheme=random&bits=62", "100000", "0.00000000108", "0.00000000108", "0", "no order", false)]
    [InlineData("scheme=random&bits=63", "100000", "0.00000000054", "0.00000000054", "0", "no order", true)]
    [InlineData("scheme=random&bits=122", "100000", "9.4 × 10⁻²⁸", "9.4 × 10⁻²⁸", "0", "no order", true)]
    [InlineData("scheme=blocks", "100000", "0", "0", "0", "66599", true)]
    [InlineData("scheme=blocks&servers=10&block=100", "100000", "0", "0", "0", "89100", true)]
    [InlineData("scheme=region-counter", "100000", "66666", "1", "0", "66666", false)]
    public void A_scheme_decides_which_IDs_are_created_twice_and_which_out_of_order(
        string query, string created, string twice, string odds, string pause, string outOfOrder, bool holds)
    {
        Ran.Says(created, "unique-ids", query, "created");
        Ran.Says(twice, "unique-ids", query, "twice");
        Ran.Says(odds, "unique-ids", query, "odds");
        Ran.Says(pause, "unique-ids", query, "pause");
        Ran.Says(outOfOrder, "unique-ids", query, "out-of-order");
        Assert.Equal(holds, Ran.Holds("unique-ids", query, "no-id-twice"));
        Ran.Check(Ran.Scenario("unique-ids", query));
    }

    [Theory]
    [InlineData("scheme=clock&rate=3&set-back=70")]
    [InlineData("scheme=clock-checked&rate=3&set-back=70")]
    [InlineData("scheme=same-number&rate=2")]
    [InlineData("scheme=blocks&ids=1000&servers=3&block=7")]
    [InlineData("scheme=blocks&ids=1001&servers=4&block=10")]
    [InlineData("scheme=blocks&ids=50&servers=3&block=1")]
    [InlineData("scheme=region-counter&ids=1000&servers=3")]
    public void The_closed_forms_are_what_creating_the_IDs_one_by_one_gives(string query)
    {
        var (created, twice, outOfOrder) = Counted(query);

        Assert.Equal(new WholeValue(created), Ran.Value("unique-ids", query, "created"));
        Assert.Equal(new WholeValue(twice), Ran.Value("unique-ids", query, "twice"));
        Assert.Equal(new WholeValue(outOfOrder), Ran.Value("unique-ids", query, "out-of-order"));
    }

    [Theory]
    [InlineData(77_163, false)]
    [InlineData(77_164, true)]
    public void With_32_random_bits_the_odds_are_even_after_77_164_IDs(int ids, bool isOver)
    {
        var odds = (DecimalValue)Ran.Value("unique-ids", $"scheme=random&ids={ids}", "odds");

        Assert.Equal(isOver, odds.Number > 0.5);
    }

    [Fact]
    public void The_run_shows_the_same_ID_before_and_after_the_clock_is_set_back()
    {
        var lines = Ran.Lines("unique-ids", "");

        Assert.Equal(10, lines.Length);
        Assert.Equal("server send: 800-1-0 {clock = 800 ms}", lines[0]);
        Assert.Equal("server local: 200 {clock = 800 ms}", lines[4]);
        Assert.Equal(lines[0], lines[5]);
        Assert.Equal("database receive from server {created twice = 1}", lines[6]);
    }

    private static (int Created, int Twice, int OutOfOrder) Counted(string query)
    {
        var settings = Settings.Read(ScenarioCatalog.Find("unique-ids")!, query).Settings;
        var (seen, largest) = (new HashSet<long>(), -1L);
        var (created, outOfOrder) = (0, 0);
        foreach (var id in Created(settings))
        {
            created++;
            seen.Add(id);
            outOfOrder += id > largest ? 0 : 1;
            largest = Math.Max(largest, id);
        }

        return (created, created - seen.Count, outOfOrder);
    }

    /// <summary>The IDs in the order in which they're created, each as a number that sorts like it.</summary>
    private static IEnumerable<long> Created(Settings settings) => settings.Text("scheme") switch
    {
        "clock" => FromClock(settings, isChecked: false),
        "clock-checked" => FromClock(settings, isChecked: true),
        "same-number" => Enumerable.Range(0, 2000).SelectMany(
            time => Enumerable.Range(0, 2).SelectMany(_ => InMillisecond(time, settings))),
        "blocks" => FromBlocks(settings),
        _ => Enumerable.Range(0, settings.Whole("ids")).Select(turn => (long)(turn / settings.Whole("servers")) + 1),
    };

    private static IEnumerable<long> InMillisecond(int time, Settings settings) =>
        Enumerable.Range(0, settings.Whole("rate")).Select(counter => (time * 10_000L) + counter);

    private static IEnumerable<long> FromClock(Settings settings, bool isChecked)
    {
        var last = -1;
        for (var passed = 0; passed < 2000; passed++)
        {
            var shown = passed < 1000 ? passed : passed - settings.Whole("set-back");
            if (isChecked && shown <= last)
            {
                continue;
            }

            last = shown;
            foreach (var id in InMillisecond(shown, settings))
            {
                yield return id;
            }
        }
    }

    private static IEnumerable<long> FromBlocks(Settings settings)
    {
        var (servers, block, free) = (settings.Whole("servers"), settings.Whole("block"), 1L);
        var (next, left) = (new long[servers], new int[servers]);
        for (var turn = 0; turn < settings.Whole("ids"); turn++)
        {
            var server = turn % servers;
            if (left[server] == 0)
            {
                (next[server], left[server], free) = (free, block, free + block);
            }

            left[server]--;
            yield return next[server]++;
        }
    }
}
