using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios.Pbs;

public sealed class PbsScenarioTests
{
    [Theory]
    [InlineData("n=3&w=1&r=1&k=1", "33.3%")]
    [InlineData("n=3&w=1&r=1&k=2", "55.6%")]
    [InlineData("n=3&w=1&r=1&k=3", "70.4%")]
    [InlineData("n=3&w=1&r=1&k=5", "86.8%")]
    [InlineData("n=3&w=1&r=1&k=10", "98.3%")]
    [InlineData("n=3&w=2&r=1&k=1", "66.7%")]
    [InlineData("n=3&w=2&r=1&k=2", "88.9%")]
    [InlineData("n=3&w=2&r=1&k=3", "96.3%")]
    [InlineData("n=5&w=2&r=2&k=1", "70%")]
    [InlineData("n=5&w=2&r=2&k=2", "91%")]
    [InlineData("n=3&w=2&r=2&k=1", "100%")]
    [InlineData("spreads=on&read-delay=0", "33.33%")]
    [InlineData("spreads=on&read-delay=100", "75.47%")]
    [InlineData("spreads=on&read-delay=300", "96.68%")]
    [InlineData("spreads=on&delay=0", "100%")]
    [InlineData("n=7&w=2&r=3&k=4", "99.334%")]
    [InlineData("n=5&w=2&r=2&spreads=on&read-delay=50", "88.96%")]
    [InlineData("n=5&w=1&r=3&spreads=on&read-delay=10", "70.37%")]
    [InlineData("n=4&w=1&r=1&spreads=on&delay=50&read-delay=100&k=3", "99.895%")]
    // Two independent versions: 1 - (2/3 * exp(-1))^2.
    [InlineData("spreads=on&read-delay=100&k=2", "93.99%")]
    public void A_read_returns_one_of_the_newest_versions_with_a_chance(string query, string chance)
    {
        var fact = Ran.Scenario("pbs", query).Find("within-k")!;
        var exact = fact.Value is FractionValue fraction
            ? fraction.Number.ToDouble()
            : ((DecimalValue)fact.Value).Number;

        Assert.True(fact.Value.IsMatchedBy(chance), fact.Value.Text);
        Assert.Equal(exact, fact.Sampled!.Share, 4 * Math.Sqrt(exact * (1 - exact) / fact.Sampled.Trials) + 1e-12);
    }

    [Fact]
    public void The_newest_version_is_the_case_of_one_version() => Assert.Equal(
        Ran.Value("pbs", "n=5&w=2&r=2&k=1", "within-k"), Ran.Value("pbs", "n=5&w=2&r=2&k=7", "fresh"));

    [Theory]
    [InlineData("", false)]
    [InlineData("n=3&w=2&r=2", true)]
    [InlineData("spreads=on&read-delay=300", false)]
    [InlineData("spreads=on&read-delay=1000", true)]
    [InlineData("spreads=on&read-delay=1000&target=100", false)]
    // An unbounded replication delay can exceed any read delay.
    [InlineData("spreads=on&read-delay=10000&target=100", false)]
    [InlineData("spreads=on&delay=0", true)]
    [InlineData("target=50", false)]
    // One of three has it, so 1 - (2/3)^2 = 55.6% of the reads return one of the two newest.
    [InlineData("k=2&target=50", true)]
    [InlineData("k=2&target=56", false)]
    [InlineData("n=5&w=2&r=2&target=70", true)]
    [InlineData("n=7&w=7&r=7", true)]
    [InlineData("n=7&w=3&r=4&spreads=on&read-delay=50", false)]
    [InlineData("n=1", true)]
    public void As_many_reads_as_the_target_says_return_one_of_the_newest_versions(string query, bool holds)
    {
        for (var seed = 0UL; seed < 5; seed++)
        {
            var run = Ran.Scenario("pbs", query, seed);

            Assert.Equal(holds, Assert.Single(run.Verdicts).Holds);
            Ran.Check(run);
        }
    }

    [Theory]
    [InlineData("", "33.33% of the reads return the newest version, but the target is 99.9%.")]
    [InlineData("k=3", "70.37% of the reads return one of the 3 newest versions, but the target is 99.9%.")]
    [InlineData("spreads=on&read-delay=1000",
        "99.997% of the reads return the newest version, and the target is 99.9%.")]
    [InlineData("w=2&r=2", "W + R = 4, more than N = 3: every read sees the latest write.")]
    public void A_chance_short_of_confidence_is_never_called_100_percent(string query, string reason) =>
        Assert.Equal(reason, Ran.Scenario("pbs", query).Verdicts.Single().Reason);

    [Fact]
    public void The_number_of_trials_is_as_set() => Assert.Equal(
        100_000, Ran.Scenario("pbs", "n=7&k=10&trials=100000&spreads=on").Find("within-k")!.Sampled!.Trials);
}
