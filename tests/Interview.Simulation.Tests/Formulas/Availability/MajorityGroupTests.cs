using Interview.Simulation.Formulas.Availability;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Formulas.Availability;

public sealed class MajorityGroupTests
{
    [Fact]
    public void Rounding_never_takes_availability_above_one() => Assert.All(
        Enumerable.Range(1, MajorityGroup.MaxNodes),
        nodes => Assert.InRange(new MajorityGroup(nodes).Availability(0.9).Value, 0.8, 1));

    [Theory]
    [InlineData(1, 1, 0)]
    [InlineData(2, 2, 0)]
    [InlineData(3, 2, 1)]
    [InlineData(4, 3, 1)]
    [InlineData(5, 3, 2)]
    [InlineData(6, 4, 2)]
    [InlineData(7, 4, 3)]
    [InlineData(8, 5, 3)]
    [InlineData(9, 5, 4)]
    public void An_even_group_tolerates_no_more_crashes_than_the_odd_one_below_it(int nodes, int majority, int crashes)
    {
        Assert.Equal(majority, new MajorityGroup(nodes).Majority.Value);
        Assert.Equal(crashes, new MajorityGroup(nodes).CrashesTolerated.Value);
    }

    /// <summary>The polynomials written out: 3p² - 2p³ for three nodes, 4p³ - 3p⁴ for four.</summary>
    [Theory]
    [InlineData(3, .99, .999702)]
    [InlineData(4, .99, .99940797)]
    [InlineData(5, .99, .9999901494)]
    [InlineData(6, .99, .9999804464)]
    [InlineData(3, .9, .972)]
    [InlineData(4, .9, .9477)]
    [InlineData(5, .9, .99144)]
    [InlineData(2, .9, .81)]
    [InlineData(1, .9, .9)]
    [InlineData(3, 0, 0)]
    [InlineData(3, 1, 1)]
    public void A_majority_is_up_with_the_binomial_chance(int nodes, double node, double chance) =>
        Assert.Equal(chance, new MajorityGroup(nodes).Availability(node).Value, 5e-11);

    [Fact]
    public void The_steps_show_the_terms_of_the_sum() =>
        Assert.Equal(
            [
                "floor(N / 2) + 1 = floor(3 / 2) + 1 = 2",
                "C(3, 2) * 0.9^2 * 0.1^1 = 0.2430000000",
                "C(3, 3) * 0.9^3 * 0.1^0 = 0.7290000000",
                "0.9720000000",
            ],
            new MajorityGroup(3).Availability(.9).Steps.Select(step => step.Formula));

    [Fact]
    public void Drawing_agrees_with_the_closed_form()
    {
        for (var nodes = 1; nodes <= 9; nodes++)
        {
            var group = new MajorityGroup(nodes);
            var exact = group.Availability(.9).Value;
            var sampled = group.SampleAvailability(.9, 20_000, new Xoshiro256(17));

            Assert.Equal(exact, sampled.Share, 4 * Math.Sqrt(exact * (1 - exact) / 20_000));
        }
    }

    [Theory]
    [InlineData(1, 4, 3)]
    [InlineData(2, 7, 5)]
    [InlineData(3, 10, 7)]
    [InlineData(0, 1, 1)]
    public void Each_liar_costs_three_nodes_and_two_votes(int liars, int nodes, int quorum)
    {
        var group = ByzantineGroup.Tolerating(liars);

        Assert.Equal((nodes, quorum, liars), (group.Nodes, group.Quorum.Value, group.LiarsTolerated.Value));
    }

    [Fact]
    public void Quorums_share_an_honest_node_and_can_be_met_without_the_liars()
    {
        for (var nodes = 1; nodes <= 100; nodes++)
        {
            var group = new ByzantineGroup(nodes);
            var (quorum, liars) = (group.Quorum.Value, group.LiarsTolerated.Value);

            Assert.True((2 * quorum) - nodes > liars);
            Assert.True((2 * (quorum - 1)) - nodes <= liars);
            Assert.True(nodes - liars >= quorum);
        }
    }

    [Fact]
    public void A_number_outside_its_range_is_refused()
    {
        Assert.Contains("from 1 to 99", Refused(() => new MajorityGroup(0)), StringComparison.Ordinal);
        Assert.Contains("from 0 to 1", Refused(() => new MajorityGroup(3).Availability(1.1)), StringComparison.Ordinal);
        Assert.Contains("from 1 to 1000", Refused(() => new ByzantineGroup(0)), StringComparison.Ordinal);
        Assert.Contains("from 0 to 333", Refused(() => ByzantineGroup.Tolerating(334)), StringComparison.Ordinal);
    }

    private static string Refused(Func<object?> act) => Assert.Throws<ArgumentOutOfRangeException>(act).Message;
}
