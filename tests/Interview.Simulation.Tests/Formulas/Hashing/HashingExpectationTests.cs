using Interview.Simulation.Formulas.Hashing;
using Interview.Simulation.Kernel;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Formulas.Hashing;

public sealed class HashingExpectationTests
{
    [Theory]
    [InlineData(3, 4, "3/4")]
    [InlineData(4, 5, "4/5")]
    [InlineData(9, 10, "9/10")]
    [InlineData(10, 11, "10/11")]
    [InlineData(5, 4, "4/5")]
    [InlineData(4, 8, "1/2")]
    [InlineData(4, 6, "2/3")]
    [InlineData(7, 7, "0")]
    public void Hash_mod_N_moves_all_but_the_common_remainders(int from, int to, string moved)
    {
        Assert.Equal(moved, HashingExpectation.MovedByModulo(from, to).Value.ToString());

        // Enumerate every hash in one common period.
        var cycle = Enumerable.Range(0, from * to).ToArray();
        Assert.Equal(moved, Fraction.Of(cycle.Count(hash => hash % from != hash % to), cycle.Length).ToString());
    }

    [Theory]
    [InlineData(3, 4, "1/4")]
    [InlineData(4, 5, "1/5")]
    [InlineData(9, 10, "1/10")]
    [InlineData(10, 11, "1/11")]
    [InlineData(5, 4, "1/5")]
    [InlineData(4, 8, "1/2")]
    public void Only_the_fair_share_of_the_changed_nodes_has_to_move(int from, int to, string moved) =>
        Assert.Equal(moved, HashingExpectation.MovedAtLeast(from, to).Value.ToString());

    [Theory]
    [InlineData(4, .521)]
    [InlineData(5, .457)]
    [InlineData(10, .293)]
    public void The_largest_arc_is_about_the_logarithm_over_N(int nodes, double share)
    {
        var exact = HashingExpectation.LargestArc(nodes).Value;
        var sampled = Samplers.SampleLargestArc(nodes, 20_000, new Xoshiro256(1));

        Assert.Equal(share, exact, .0005);
        Assert.Equal(exact, sampled.Mean, 4 * sampled.StandardError);
    }

    [Theory]
    [InlineData(10, 1, .905)]
    [InlineData(10, 10, .299)]
    [InlineData(10, 100, .095)]
    public void More_points_make_the_shares_more_even(int nodes, int points, double spread)
    {
        var exact = HashingExpectation.RelativeSpread(nodes, points).Value;
        var sampled = Samplers.SampleSquaredSpread(nodes, points, 1000, new Xoshiro256(2));

        Assert.Equal(spread, exact, .0005);
        Assert.Equal(exact * exact, sampled.Mean, 4 * sampled.StandardError);
    }

    [Theory]
    [InlineData(4, 5)]
    [InlineData(10, 8)]
    public void Random_hashes_move_as_often_as_the_closed_form_says(int from, int to)
    {
        var exact = HashingExpectation.MovedByModulo(from, to).Value.ToDouble();
        var sampled = HashingExpectation.SampleMovedByModulo(from, to, 20_000, new Xoshiro256(3));

        Assert.Equal(exact, sampled.Share, 4 * Math.Sqrt(exact * (1 - exact) / sampled.Trials));
    }

    [Fact]
    public void The_derivation_shows_its_numbers() => Assert.Equal(
        ["lcm(4, 5) = 20", "min(4, 5) = 4", "1 - 4 / 20 = 4/5"],
        HashingExpectation.MovedByModulo(4, 5).Steps.Select(step => step.Formula));

    [Fact]
    public void A_sample_of_no_nodes_is_refused()
    {
        var random = new Xoshiro256(1);
        Assert.Throws<ArgumentOutOfRangeException>(() => HashingExpectation.SampleMovedByModulo(0, 1, 10, random));
    }

    [Fact]
    public void A_number_of_nodes_below_one_is_refused() => Assert.Contains(
        "Must be from 1 to 10000",
        Assert.Throws<ArgumentOutOfRangeException>(() => HashingExpectation.LargestArc(0)).Message,
        StringComparison.Ordinal);
}
