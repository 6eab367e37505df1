using Interview.Simulation.Programs;
using Interview.Simulation.Races;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.VersionCheck;

namespace Interview.Simulation.Tests.Scenarios.VersionCheck;

public sealed class VersionCheckScenarioTests
{
    private static readonly VersionCheckScenario Scenario = new();

    [Theory]
    [InlineData("attempts", "3")]
    [InlineData("successes", "1")]
    [InlineData("rounds", "1")]
    public void Writers_that_give_up_make_one_attempt_each(string fact, string value) =>
        Assert.Equal(value, Ran.Scenario(Scenario, "writers=3").Fact(fact));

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

    [Fact]
    public void The_formulas_for_any_number_of_writers_agree_with_the_program_as_far_as_it_goes()
    {
        foreach (var query in
            from writers in (int[])[2, 3, 4]
            from retry in (string[])["0", "1", "2", "3", "unlimited", "1&resend=blind", "2&resend=blind"]
            select $"arrival=lockstep&writers={writers}&retries={retry}")
        {
            var run = Ran.Scenario(Scenario, query);
            var program = new VersionCheckProgram(Settings.Read(Scenario, query).Settings);
            var shown = RaceRun.Start(program.System, ((RaceWitnesses)run.Result!).Example);
            var attempts = shown.ListStatements().Count(executed => executed.Statement is CompareAndSet);

            Assert.Equal($"{attempts}", run.Fact("attempts"));
            Assert.Equal($"{shown.Last.Values[0]}", run.Fact("successes"));
            Assert.Equal(shown.Last.Values[0], RaceEnding.ListAll(program).Min(ending => ending.State.Values[0]));
            Ran.Check(run);
        }
    }

    private static string Lockstep(string query, string fact) =>
        Ran.Scenario(Scenario, $"arrival=lockstep&{query}").Find(fact)!.Value.Text;
}
