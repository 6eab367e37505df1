using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.StaleLeader;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.StaleLeader;

public sealed class StaleLeaderScenarioTests
{
    [Theory]
    [InlineData("read=local", "old value", "yes")]
    [InlineData("read=read-index", "no answer", "no")]
    [InlineData("read=lease", "no answer", "no")]
    [InlineData("read=lease-slow-clock", "old value", "yes")]
    [InlineData("read=lease-slow-clock&clock-rate=0.074", "old value", "yes")]
    [InlineData("read=lease-slow-clock&clock-rate=0.075", "no answer", "no")]
    [InlineData("read=lease-slow-clock&clock-rate=1", "no answer", "no")]
    [InlineData("read=local&isolation=1", "new value", "no")]
    [InlineData("read=local&isolation=2", "new value", "no")]
    [InlineData("read=local&isolation=3", "old value", "yes")]
    [InlineData("read=local&write-at=2001", "old value", "no")]
    [InlineData("read=local&write-at=2000", "old value", "yes")]
    [InlineData("read=lease&read-at=149&write-at=0", "old value", "no")]
    [InlineData("read=lease&read-at=150&write-at=0", "no answer", "no")]
    [InlineData("read=lease&timeout=150&lease-length=300&write-at=100&read-at=200", "old value", "yes")]
    public void The_old_leader_answers_as_its_way_of_reading_lets_it(string query, string answer, string stale)
    {
        var run = Run(query);

        Assert.Equal(answer, run.Find("answer")!.Value.Text);
        Assert.Equal(stale, run.Find("stale")!.Value.Text);
        Assert.Equal(stale == "yes" ? "1" : "0", run.Find("behind")!.Value.Text);
        Assert.Equal(stale == "no", run.Verdicts.Single().Holds);
        Assert.Equal(stale == "yes", run.Trace.Events.Any(other => other.Kind == TraceEventKind.Violation));
        Assert.InRange(run.Trace.Events.Length, 10, 60);
    }

    [Theory]
    [InlineData("read=lease", "150")]
    [InlineData("read=lease-slow-clock&clock-rate=0.5", "300")]
    [InlineData("read=lease-slow-clock", "never")]
    [InlineData("read=local", "no lease")]
    public void A_lease_lasts_longer_by_a_slow_clock(string query, string end) =>
        Assert.True(Run(query).Find("lease-ends")!.Value.IsMatchedBy(end));

    [Fact]
    public void A_write_before_the_election_waits_for_the_new_leader() =>
        Assert.True(Run("write-at=100&timeout=250").Find("committed-at")!.Value.IsMatchedBy("250"));

    [Fact]
    public void The_verdict_gives_its_numbers()
    {
        Assert.Equal(
            "S1 answers with the old value at 2,000 ms, although the new one was acknowledged at 1,000 ms.",
            Run("").Verdicts.Single().Reason);
        Assert.Equal(
            "S1 gives no answer at 2,000 ms: its lease of 150 ms has ended, because its clock has advanced by 2,000 "
            + "ms.",
            Run("read=lease").Verdicts.Single().Reason);
    }

    private static ScenarioRun Run(string query)
    {
        var reading = Settings.Read(new StaleLeaderScenario(), query);
        Assert.Empty(reading.Notices);
        return new StaleLeaderScenario().Run(reading.Settings, 1);
    }
}
