using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.SchemaChange;

public sealed class SchemaChangeScenarioTests
{
    private const string Id = "schema-change";

    [Theory]
    [InlineData("", "6000", "60", "6000", "1", "60", "1", false)]
    [InlineData("lock-timeout=500", "50", "0.5", "300", "7", "63", "never", true)]
    [InlineData("lock-timeout=1000", "100", "1", "600", "7", "66", "never", true)]
    [InlineData("lock-timeout=2000", "200", "2", "1000", "6", "60", "1", false)]
    [InlineData("lock-timeout=500&retry-after=1", "50", "0.5", "2000", "41", "60", "never", true)]
    [InlineData("change=change-type", "9000", "90", "9000", "1", "60", "1", false)]
    [InlineData("change=change-type&lock-timeout=500", "3000", "30", "3300", "7", "63", "1", false)]
    [InlineData("change=change-type&report=0", "3000", "30", "3000", "1", "0", "1", false)]
    [InlineData("change=expand-contract", "6000", "60", "12000", "2", "60", "1", false)]
    [InlineData("change=expand-contract&lock-timeout=500", "50", "0.5", "600", "14", "63", "never", true)]
    [InlineData("report=0", "0", "0", "0", "1", "0", "never", true)]
    [InlineData("report=1", "100", "1", "100", "1", "1", "never", true)]
    public void Requests_line_up_behind_a_migration_that_waits(
        string query, string waiting, string longest, string delayed, string tries, string lockAfter,
        string noConnection, bool holds)
    {
        var run = Ran.Scenario(Id, query);

        Assert.Equal(
            [waiting, longest, delayed, tries, lockAfter, noConnection], run.Facts.Select(fact => fact.Value.Text));
        Assert.Equal(holds, Assert.Single(run.Verdicts).Holds);
        Ran.Check(run);
    }

    /// <summary>Checks whether each request arrives during an attempt, using fractional milliseconds.</summary>
    [Theory]
    [InlineData(7, 60, 500, 10)]
    [InlineData(333, 59, 250, 1)]
    [InlineData(999, 30, 1001, 3)]
    [InlineData(1, 600, 10_000, 60)]
    public void As_many_requests_are_delayed_as_arrive_during_the_tries(int rate, int report, int timeout, int pause)
    {
        var delayed = 0;
        for (var start = 0L; start < report * 1000; start += timeout + (pause * 1000))
        {
            var end = Math.Min(start + timeout, report * 1000);
            delayed += Enumerable.Range(0, rate * report)
                .Count(request => request * 1000L >= start * rate && request * 1000L < end * rate);
        }

        Assert.Equal(
            $"{delayed}",
            Ran.Fact(Id, $"rate={rate}&report={report}&lock-timeout={timeout}&retry-after={pause}", "delayed"));
    }

    [Fact]
    public void The_run_shows_four_requests_the_last_connection_and_the_rest_of_the_line()
    {
        var events = Ran.Scenario(Id).Trace.Events;

        Assert.Equal(20, events.Length);
        Assert.Equal(["100"], Outline.Stated(events[10].Text));
        Assert.Equal(["6,000"], Outline.Stated(events[12].Text));
        Assert.Contains("done", events[13].Text, StringComparison.Ordinal);
        Assert.Equal(TraceEventKind.Violation, events[^1].Kind);
    }

    [Theory]
    [InlineData("lock-timeout=500", 22)]
    [InlineData("change=expand-contract&lock-timeout=500", 22)]
    [InlineData("change=change-type&lock-timeout=500", 36)]
    public void Of_several_tries_the_run_shows_the_first_and_the_last(string query, int events) =>
        Assert.Equal(events, Ran.Scenario(Id, query).Trace.Events.Length);
}
