using Interview.Simulation.Formulas.Detection;
using Interview.Simulation.Kernel;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Formulas.Detection;

public sealed class GossipTests
{
    [Theory]
    [InlineData(2, 1.000)]
    [InlineData(3, 2.333)]
    [InlineData(4, 3.191)]
    [InlineData(8, 5.378)]
    [InlineData(16, 7.414)]
    [InlineData(32, 9.329)]
    [InlineData(64, 11.158)]
    [InlineData(128, 12.931)]
    public void A_pushed_rumour_reaches_everybody_in_logarithmic_time(int nodes, double rounds) =>
        Assert.Equal(rounds, new Gossip(nodes).Rounds.Mean.Value, .0005);

    /// <summary>
    /// A separate program computed these values exactly, by inclusion-exclusion over the missed nodes.
    /// </summary>
    [Theory]
    [InlineData(5, 1, 0, false, 3.9331156463)]
    [InlineData(10, 1, 0, false, 6.0471322633)]
    [InlineData(24, 1, 0, false, 8.5468863824)]
    [InlineData(16, 1, .2, false, 8.9632413201)]
    [InlineData(32, 1, .1, false, 10.1952763784)]
    [InlineData(16, 2, 0, false, 4.4488644371)]
    [InlineData(16, 1, 0, true, 4.1530215982)]
    [InlineData(12, 3, .25, true, 2.4886785252)]
    public void Counting_who_is_missed_gives_the_same_rounds(
        int nodes, int targets, double loss, bool pulls, double rounds) =>
        Assert.Equal(rounds, new Gossip(nodes, targets, loss, pulls).Rounds.Mean.Value, 1e-8);

    [Theory]
    // Two nodes with 50% loss: coin flips. Three nodes with fan-out 2: one round. Three with push-pull: the missed node
    // pulls from the source half the time, and otherwise learns in round 2.
    [InlineData(2, 1, .5, false, 2)]
    [InlineData(3, 2, 0, false, 1)]
    [InlineData(2, 1, 0, true, 1)]
    [InlineData(3, 1, 0, true, 1.5)]
    // Two nodes, each contacting the other, half of the contacts lost: one in four rounds fails.
    [InlineData(2, 1, .5, true, 4.0 / 3)]
    public void Small_groups_can_be_computed_by_hand(int nodes, int targets, double loss, bool pulls, double rounds) =>
        Assert.Equal(rounds, new Gossip(nodes, targets, loss, pulls).Rounds.Mean.Value, 1e-9);

    [Theory]
    [InlineData(5, 1, 0, false)]
    [InlineData(16, 1, 0, false)]
    [InlineData(16, 1, .3, false)]
    [InlineData(16, 3, .2, false)]
    [InlineData(16, 1, 0, true)]
    [InlineData(9, 2, .4, true)]
    public void Spreading_rumours_takes_the_rounds_computed(int nodes, int targets, double loss, bool pulls)
    {
        var group = new Gossip(nodes, targets, loss, pulls);

        var random = new Xoshiro256(15);

        Near.Exact(group.Rounds.Mean.Value, MeanEstimate.Of(2_000, () => group.Spread(random, int.MaxValue).Length));
    }

    [Theory]
    [InlineData(16, 1, .1, false, 8)]
    [InlineData(16, 2, .1, true, 3)]
    public void The_share_of_rumours_in_time_is_the_chance_computed(
        int nodes, int targets, double loss, bool pulls, int rounds)
    {
        var (group, random) = (new Gossip(nodes, targets, loss, pulls), new Xoshiro256(16));
        var inTime = Enumerable.Range(0, 2_000).Count(_ => group.Spread(random, 1_000).Length <= rounds);

        Near.Exact(group.Rounds.ChanceWithin(rounds), new Estimate(inTime, 2_000));
    }

    [Fact]
    public void The_mean_is_the_sum_of_the_chances_that_it_takes_longer()
    {
        var rounds = new Gossip(12, 1, .25, pulls: true).Rounds;

        Assert.Equal(
            rounds.Mean.Value, Enumerable.Range(0, 100).Sum(round => 1 - rounds.ChanceWithin(round)), 1e-9);
    }

    [Fact]
    public void The_rounds_for_a_chance_are_the_fewest_that_give_it()
    {
        var rounds = new Gossip(16).Rounds;
        var enough = rounds.RoundsFor(.99);

        Assert.True(rounds.ChanceWithin(enough) >= .99);
        Assert.True(rounds.ChanceWithin(enough - 1) < .99);
        Assert.Equal(0, rounds.RoundsFor(0));
    }

    [Fact]
    public void Nobody_learns_twice_and_only_from_one_that_knew_at_the_start_of_the_round()
    {
        var knows = new HashSet<int> { 0 };
        foreach (var round in new Gossip(20, 2, .2, pulls: true).Spread(new Xoshiro256(17), 100))
        {
            Assert.All(round, learning => Assert.Contains(learning.From, knows));
            Assert.All(round, learning => Assert.True(knows.Add(learning.To)));
        }

        Assert.Equal(20, knows.Count);
    }

    [Theory]
    [InlineData(1, 1, 0, "nodes")]
    [InlineData(513, 1, 0, "nodes")]
    [InlineData(4, 4, 0, "targets")]
    [InlineData(4, 1, 1, "loss")]
    public void A_number_outside_its_range_is_refused(int nodes, int targets, double loss, string name) => Assert.Equal(
        name, Assert.Throws<ArgumentOutOfRangeException>(() => new Gossip(nodes, targets, loss)).ParamName);
}
