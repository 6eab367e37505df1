using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.EventTime;

public sealed class EventTimeScenarioTests
{
    private const string Id = "event-time";

    [Theory]
    [InlineData("", "450", "150", "0", "1", "0", "0", false)]
    [InlineData("tunnel=29", "600", "0", "0", "1", "0", "0", true)]
    [InlineData("tunnel=120", "450", "450", "0", "1", "0", "0", false)]
    [InlineData("count-by=event-time", "450", "0", "150", "1", "10", "10", false)]
    [InlineData("count-by=event-time&wait=29", "450", "0", "150", "1", "29", "29", false)]
    [InlineData("count-by=event-time&wait=30", "600", "0", "0", "1", "30", "30", true)]
    [InlineData("count-by=event-time&lateness=19", "450", "0", "150", "1", "10", "10", false)]
    [InlineData("count-by=event-time&lateness=20", "600", "0", "0", "151", "10", "30", true)]
    [InlineData("count-by=event-time&lateness=60&sink=add", "79275", "0", "0", "151", "10", "30", false)]
    [InlineData("count-by=event-time&tunnel=120&lateness=60", "450", "0", "150", "1", "10", "10", false)]
    [InlineData("count-by=event-time&tunnel=300&lateness=600", "600", "0", "0", "151", "10", "270", true)]
    public void A_late_play_counts_in_its_minute_only_while_that_is_open(
        string query, string shown, string misplaced, string dropped, string results, string delay, string settled,
        bool holds)
    {
        var run = Ran.Scenario(Id, query);

        Assert.Equal(
            [shown, misplaced, dropped, results, delay, settled], run.Facts.Select(fact => fact.Value.Text));
        Assert.Equal(holds, Assert.Single(run.Verdicts).Holds);
        Ran.Check(run);
    }

    [Theory]
    [InlineData(0, 0, 1)]
    [InlineData(0, 0, 30)]
    [InlineData(10, 19, 60)]
    [InlineData(10, 20, 60)]
    [InlineData(29, 0, 60)]
    [InlineData(30, 0, 60)]
    [InlineData(95, 60, 300)]
    [InlineData(300, 600, 300)]
    public void A_watermark_that_moves_play_by_play_leaves_the_same_result(int wait, int lateness, int tunnel)
    {
        var run = Ran.Scenario(Id, $"count-by=event-time&wait={wait}&lateness={lateness}&tunnel={tunnel}");

        var (results, dropped) = PlayByPlay(wait, lateness, 30 + tunnel);

        Assert.Equal($"{results[^1]}", run.Fact("shown"));
        Assert.Equal($"{results.Count}", run.Fact("results"));
        Assert.Equal($"{dropped}", run.Fact("dropped"));
    }

    [Fact]
    public void The_run_breaks_its_promise_when_both_minutes_are_told()
    {
        var events = Ran.Scenario(Id).Trace.Events;

        Assert.Equal(21, events.Length);
        Assert.Equal(["450", "12:00"], Outline.Stated(events[8].Text));
        Assert.Equal(["750", "12:01"], Outline.Stated(events[19].Text));
        Assert.Equal(TraceEventKind.Violation, events[^1].Kind);
    }

    [Theory]
    [InlineData("count-by=event-time&wait=30", 18)]
    [InlineData("count-by=event-time&lateness=60", 22)]
    [InlineData("tunnel=0", 12)]
    public void A_run_has_so_many_events(string query, int events) =>
        Assert.Equal(events, Ran.Scenario(Id, query).Trace.Events.Length);

    /// <summary>The results for 12:00, and how many plays of all minutes are dropped.</summary>
    private static (List<int> Results, int Dropped) PlayByPlay(int wait, int lateness, int exit)
    {
        var (results, dropped, counted, watermark) = (new List<int>(), 0, 0, int.MinValue);
        foreach (var played in Arrivals(exit, exit + wait + lateness + 120))
        {
            var end = ((played / 60) + 1) * 60;
            if (watermark >= end + lateness)
            {
                dropped++;
            }
            else if (end == 60)
            {
                counted++;
                if (results.Count > 0)
                {
                    results.Add(counted);
                }
            }

            watermark = Math.Max(watermark, played - wait);
            if (results.Count == 0 && watermark >= 60)
            {
                results.Add(counted);
            }
        }

        return (results, dropped);
    }

    /// <summary>When each play happened, in the order in which they arrive.</summary>
    private static IEnumerable<int> Arrivals(int exit, int until)
    {
        for (var second = 0; second < until; second++)
        {
            var backlog = second == exit ? Enumerable.Range(30, exit - 30) : [];
            var online = second >= 30 && second < exit ? 5 : 10;
            foreach (var played in backlog.SelectMany(late => Enumerable.Repeat(late, 5))
                         .Concat(Enumerable.Repeat(second, online)))
            {
                yield return played;
            }
        }
    }
}
