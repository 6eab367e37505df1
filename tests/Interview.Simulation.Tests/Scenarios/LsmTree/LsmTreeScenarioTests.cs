using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios.LsmTree;

public sealed class LsmTreeScenarioTests
{
    [Theory]
    [InlineData("", "14", "5", "1.332", "1400", "160", "71.43", false)]
    [InlineData("compaction=tiered", "6", "18", "4.332", "600", "never", "166.67", true)]
    [InlineData("levels=3", "9", "3", "1.3125", "900", "never", "111.11", true)]
    [InlineData("levels=4", "11.5", "4", "1.328", "1150", "426.67", "86.96", false)]
    [InlineData("compaction=tiered&rate=200", "6", "18", "4.332", "1200", "320", "166.67", false)]
    [InlineData("rate=71", "14", "5", "1.332", "994", "never", "71.43", true)]
    [InlineData("rate=72", "14", "5", "1.332", "1008", "8000", "71.43", false)]
    [InlineData("debt=256", "14", "5", "1.332", "1400", "640", "71.43", false)]
    [InlineData("ratio=10&levels=3", "21", "3", "1.11", "2100", "58.18", "47.62", false)]
    [InlineData("ratio=10&levels=3&compaction=tiered", "4", "36", "10.11", "400", "never", "250", true)]
    [InlineData("ratio=2", "8", "5", "1.9375", "800", "never", "125", true)]
    public void The_disk_writes_each_byte_several_times(
        string query, string written, string runs, string space, string needed, string stall, string sustained,
        bool holds)
    {
        Ran.Says(written, "lsm-tree", query, "write-amplification");
        Ran.Says(runs, "lsm-tree", query, "runs");
        Ran.Says(space, "lsm-tree", query, "space-amplification");
        Ran.Says(needed, "lsm-tree", query, "needed");
        Ran.Says(stall, "lsm-tree", query, "stall");
        Ran.Says(sustained, "lsm-tree", query, "sustained");
        Assert.Equal(holds, Ran.Holds("lsm-tree", query, "disk-keeps-up"));
        Ran.Check(Ran.Scenario("lsm-tree", query));
    }

    [Theory]
    [InlineData(1, 4)]
    [InlineData(3, 4)]
    [InlineData(5, 2)]
    [InlineData(2, 10)]
    public void The_closed_forms_are_what_merging_file_by_file_gives(int levels, int ratio)
    {
        AssertCosts(Leveled(levels, ratio), $"compaction=leveled&levels={levels}&ratio={ratio}");
        AssertCosts(Tiered(levels, ratio), $"compaction=tiered&levels={levels}&ratio={ratio}");
    }

    [Fact]
    public void The_run_ends_when_the_writers_are_slowed_down()
    {
        var events = Ran.Scenario("lsm-tree").Trace.Events;

        Assert.Equal(16, events.Length);
        Assert.Equal(160_000_000L, events[^1].AtMicroseconds);
        Assert.Equal(["64", "71.4"], Outline.Stated(events[^1].Text));
        Assert.Equal(15, Ran.Scenario("lsm-tree", "compaction=tiered").Trace.Events.Length);
    }

    private static void AssertCosts(Costs costs, string query)
    {
        Assert.Equal(costs.Written, Exact(query, "write-amplification"), 1e-9);
        Assert.Equal(costs.Runs, Exact(query, "runs"), 1e-9);
        Assert.Equal(costs.Space, Exact(query, "space-amplification"), 1e-9);
    }

    private static double Exact(string query, string fact) => Ran.Value("lsm-tree", query, fact) switch
    {
        WholeValue whole => whole.Number,
        DecimalValue number => number.Number,
        var other => throw new InvalidOperationException($"{fact} is {other.Text}."),
    };

    /// <summary>
    /// Simulates leveled compaction: each level has one run, which merges into the next level when full.
    /// </summary>
    private static Costs Leveled(int levels, int ratio)
    {
        var (data, period) = Sizes(levels, ratio);
        var (written, runs, space) = (0L, 0, 0);
        var flushes = new int[levels + 1];
        flushes[levels] = data;
        for (var flush = 1; flush <= 2 * period; flush++)
        {
            var (moved, isMeasured) = (1, flush > period);
            written += isMeasured ? 1 : 0;
            for (var level = 1; level <= levels && moved > 0; level++)
            {
                flushes[level] += moved;
                written += isMeasured ? Math.Min(flushes[level], data) : 0;
                var isFull = level < levels && flushes[level] >= (int)Math.Pow(ratio, level);
                moved = isFull ? flushes[level] : 0;
                flushes[level] = isFull ? 0 : Math.Min(flushes[level], data);
            }

            runs = Math.Max(runs, flushes.Count(size => size > 0));
            space = Math.Max(space, flushes.Sum());
        }

        return new Costs((double)written / period, runs, (double)space / data);
    }

    /// <summary>
    /// Simulates tiered compaction: every <paramref name="ratio"/> runs merge into one on the next level.
    /// </summary>
    private static Costs Tiered(int levels, int ratio)
    {
        var (data, period) = Sizes(levels, ratio);
        var (written, runs, space) = (0L, 0, 0);
        var sizes = Enumerable.Range(0, levels + 1).Select(_ => new List<int>()).ToArray();
        for (var flush = 1; flush <= 2 * period; flush++)
        {
            var isMeasured = flush > period;
            written += isMeasured ? 1 : 0;
            sizes[0].Add(1);
            for (var level = 0; level <= levels && sizes[level].Count == ratio; level++)
            {
                var merged = Math.Min(sizes[level].Sum(), data);
                written += isMeasured ? merged : 0;
                sizes[level].Clear();
                sizes[Math.Min(level + 1, levels)].Add(merged);
            }

            runs = Math.Max(runs, sizes.Sum(level => level.Count));
            space = Math.Max(space, sizes.Sum(level => level.Sum()));
        }

        return new Costs((double)written / period, runs, (double)space / data);
    }

    /// <summary>The size of the data, and after how many flushes everything repeats.</summary>
    private static (int Data, int Period) Sizes(int levels, int ratio) =>
        ((ratio - 1) * (int)Math.Pow(ratio, levels - 1), (ratio - 1) * (int)Math.Pow(ratio, levels + 1));

    private sealed record Costs(double Written, int Runs, double Space);
}
