using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios.Ring;

public sealed class RingScenarioTests
{
    [Theory]
    [InlineData("scheme=mod&n=3", "75%")]
    [InlineData("scheme=mod&n=4", "80%")]
    [InlineData("scheme=mod&n=9", "90%")]
    [InlineData("scheme=mod&n=10", "90.9%")]
    [InlineData("scheme=mod&n=5&change=remove", "80%")]
    [InlineData("scheme=ring&n=3", "25%")]
    [InlineData("scheme=ring&n=4", "20%")]
    [InlineData("scheme=ring&n=9", "10%")]
    [InlineData("scheme=ring&n=10", "9.1%")]
    [InlineData("scheme=ring&n=5&change=remove", "20%")]
    [InlineData("scheme=slots&n=3", "25%")]
    [InlineData("scheme=slots&n=4&change=remove", "25%")]
    public void The_expected_share_of_moved_keys_follows_from_the_scheme(string query, string share) =>
        Assert.True(Ran.Value("ring", query, "moved").IsMatchedBy(share));

    [Theory]
    [InlineData("scheme=ring&n=4&v=1", "41.76%", 1)]
    [InlineData("scheme=ring&n=4&v=10", "14.52%", 3)]
    [InlineData("scheme=ring&n=4&v=100", "21.365%", 4)]
    [InlineData("scheme=ring&n=3&v=10", "25.245%", 3)]
    [InlineData("scheme=ring&n=9&v=10", "13.625%", 7)]
    [InlineData("scheme=ring&n=10&v=100", "8.105%", 10)]
    [InlineData("scheme=ring&n=5&v=100&change=remove", "21.365%", 1)]
    [InlineData("scheme=mod&n=5&change=remove", "79.92%", 5)]
    [InlineData("scheme=mod&n=3", "74.81%", 3)]
    [InlineData("scheme=mod&n=4", "79.92%", 4)]
    [InlineData("scheme=mod&n=9", "90.325%", 9)]
    [InlineData("scheme=mod&n=10", "90.685%", 10)]
    public void The_sample_of_hashed_keys_moves_as_recomputed_elsewhere(string query, string share, int donors)
    {
        Assert.True(Ran.Value("ring", query, "moved-sample").IsMatchedBy(share));
        Assert.Equal(new WholeValue(donors), Ran.Value("ring", query, "donors"));
    }

    [Theory]
    [InlineData("jump")]
    [InlineData("rendezvous")]
    [InlineData("maglev")]
    public void The_other_hashes_move_about_a_fifth_of_the_keys_to_a_fifth_node(string scheme)
    {
        Assert.True(Ran.Value("ring", $"scheme={scheme}", "moved").IsMatchedBy("20%"));
        Assert.InRange(((DecimalValue)Ran.Value("ring", $"scheme={scheme}", "moved-sample")).Number, 0.19, 0.21);
    }

    [Fact]
    public void The_donors_are_named_with_their_keys() => Assert.Equal(
        "n0 1017, n1 1326, n2 984, n3 946",
        Ran.Scenario("ring", "scheme=ring&v=100").Find("donors")!.Steps.Single().Formula);

    [Theory]
    [InlineData(4, "52.1%")]
    [InlineData(5, "45.7%")]
    [InlineData(10, "29.3%")]
    public void One_point_a_node_is_expected_to_be_lopsided(int nodes, string share) =>
        Assert.True(Ran.Value("ring", $"scheme=ring&n={nodes}", "largest-expected").IsMatchedBy(share));

    [Theory]
    [InlineData(1, "90.5%")]
    [InlineData(10, "29.9%")]
    [InlineData(100, "9.5%")]
    public void More_points_spread_the_keys_evenly(int points, string spread) =>
        Assert.True(Ran.Value("ring", $"scheme=ring&n=10&v={points}", "spread").IsMatchedBy(spread));

    [Fact]
    public void The_fullest_of_four_nodes_with_one_point_has_twice_its_share() =>
        Assert.True(Ran.Value("ring", "scheme=ring&n=4&v=1", "imbalance").IsMatchedBy("2.01"));

    [Theory]
    [InlineData("", false, true)]
    [InlineData("scheme=ring&v=1", true, false)]
    [InlineData("scheme=ring&v=100", true, true)]
    [InlineData("scheme=ring&n=100&v=200", true, true)]
    [InlineData("scheme=slots&n=100", true, true)]
    [InlineData("scheme=slots&change=remove", true, true)]
    [InlineData("scheme=mod&n=100&change=remove", false, true)]
    [InlineData("scheme=ring&n=3&v=50&change=remove", true, true)]
    [InlineData("scheme=jump", true, true)]
    [InlineData("scheme=jump&n=100&change=remove", true, true)]
    [InlineData("scheme=rendezvous", true, true)]
    [InlineData("scheme=rendezvous&n=100&change=remove", true, true)]
    [InlineData("scheme=maglev", false, true)]
    [InlineData("scheme=maglev&n=100", false, true)]
    public void Only_the_scheme_decides_what_moves_and_only_the_points_how_even_it_is(
        string query, bool onlyNeeded, bool balanced)
    {
        var run = Ran.Scenario("ring", query);

        Assert.Equal([onlyNeeded, balanced], run.Verdicts.Take(2).Select(verdict => verdict.Holds));
        Assert.Equal(onlyNeeded, run.Find("needless")!.Value == new WholeValue(0));
        Ran.Check(run);
    }

    [Fact]
    public void The_facts_do_not_depend_on_the_seed() => Assert.Equal(
        Ran.Scenario("ring", "scheme=ring", 1).Facts.Select(fact => fact.Value),
        Ran.Scenario("ring", "scheme=ring", 2).Facts.Select(fact => fact.Value));
}
