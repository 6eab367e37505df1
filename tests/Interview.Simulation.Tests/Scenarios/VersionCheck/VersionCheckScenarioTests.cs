using Interview.Simulation.Scenarios.VersionCheck;

namespace Interview.Simulation.Tests.Scenarios.VersionCheck;

public sealed class VersionCheckScenarioTests
{
    private static readonly VersionCheckScenario Scenario = new();

    [Theory]
    [InlineData("writers=2", "all-succeed", "2")]
    [InlineData("writers=2", "succeed-1", "4")]
    [InlineData("writers=3", "schedules", "90")]
    [InlineData("writers=3", "all-succeed", "6")]
    [InlineData("writers=3", "succeed-2", "48")]
    [InlineData("writers=3", "succeed-1", "36")]
    [InlineData("writers=4", "schedules", "2520")]
    [InlineData("writers=4", "succeed-4", "24")]
    [InlineData("writers=4", "succeed-3", "432")]
    [InlineData("writers=4", "succeed-2", "1488")]
    [InlineData("writers=4", "succeed-1", "576")]
    [InlineData("writers=5", "succeed-1", "only for 2 to 4 writers")]
    public void First_attempts_over_all_schedules(string query, string fact, string value) =>
        Assert.Equal(value, Ran.Scenario(Scenario, query).Find(fact)!.Value.Text);

    [Theory]
    [InlineData(2, 3)]
    [InlineData(3, 6)]
    [InlineData(5, 15)]
    [InlineData(10, 55)]
    [InlineData(100, 5050)]
    public void In_lockstep_n_writers_make_n_times_n_plus_1_halves_attempts(int writers, int attempts) =>
        Assert.Equal($"{attempts}", Lockstep($"writers={writers}", "attempts"));

    [Theory]
    [InlineData(100, 10, 1045, 11)]
    [InlineData(10, 3, 34, 4)]
    [InlineData(10, 0, 10, 1)]
    [InlineData(2, 10, 3, 2)]
    public void With_a_limit_of_retries_some_give_up(int writers, int retries, int attempts, int successes)
    {
        var query = $"writers={writers}&retries={retries}";

        Assert.Equal($"{attempts}", Lockstep(query, "attempts"));
        Assert.Equal($"{successes}", Lockstep(query, "successes"));
        Assert.Equal($"{writers - successes}", Lockstep(query, "failed"));
    }

    [Theory]
    [InlineData("writers=3&resend=blind&retries=2", "attempts", "7")]
    [InlineData("writers=3&resend=blind&retries=2", "successes", "1")]
    [InlineData("writers=3&resend=blind", "attempts", "without end")]
    [InlineData("writers=3&resend=blind&retries=10", "failed", "2")]
    [InlineData("writers=5&think=200", "time", "1000")]
    public void A_blind_resend_never_succeeds(string query, string fact, string value) =>
        Assert.Equal(value, Lockstep(query, fact));

    [Theory]
    [InlineData("writers=2")]
    [InlineData("writers=4")]
    [InlineData("writers=10&retries=3")]
    public void A_version_that_is_sent_again_never_matches(string query)
    {
        var run = Ran.Scenario(Scenario, $"arrival=lockstep&resend=blind&{query}");
        var matches = run.Trace.Events
            .Where(other => run.Trace.Lanes[other.Lane].Id == "store" && !other.Changes.IsEmpty);

        Assert.Equal(["0", "W1"], Outline.Stated(Assert.Single(matches).Text));
        Ran.Check(run);
    }

    [Theory]
    [InlineData("writers=10", 1000, "store local: 10 10")]
    [InlineData("writers=4", 400, "store local: 4 4")]
    [InlineData("writers=10&retries=5", 600, "store violation: 4 10")]
    public void The_last_round_is_over_when_the_figures_say(string query, int milliseconds, string text)
    {
        var run = Ran.Scenario(Scenario, $"arrival=lockstep&{query}");
        var last = run.Trace.Events[^1];

        Assert.Equal((milliseconds * 1000L, text), (last.AtMicroseconds!.Value, run.Lines()[^1]));
        Assert.Equal($"{milliseconds}", run.Find("time")!.Value.Text);
        Assert.Equal(
            query != "writers=4",
            run.Trace.Lines()[0] == "store local: 4 10");
    }

    private static string Lockstep(string query, string fact) =>
        Ran.Scenario(Scenario, $"arrival=lockstep&{query}").Find(fact)!.Value.Text;
}
