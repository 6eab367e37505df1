using Interview.Simulation.Formulas.Quorums;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Formulas.Quorums;

public sealed class QuorumStalenessTests
{
    [Theory]
    // Bailis et al., VLDB 2012, section 3.1, and the same formula by hand for the rest.
    [InlineData(3, 1, 1, 1, .333333)]
    [InlineData(3, 1, 1, 2, .555556)]
    [InlineData(3, 1, 1, 3, .703704)]
    [InlineData(3, 1, 1, 5, .868313)]
    [InlineData(3, 1, 1, 10, .982658)]
    [InlineData(3, 2, 1, 1, .666667)]
    [InlineData(3, 2, 1, 2, .888889)]
    [InlineData(3, 2, 1, 3, .962963)]
    [InlineData(5, 2, 2, 1, .7)]
    [InlineData(5, 2, 2, 2, .91)]
    [InlineData(3, 2, 2, 1, 1)]
    public void A_read_returns_one_of_the_newest_versions(int n, int w, int r, int versions, double chance)
    {
        var system = new QuorumSystem(n, w, r);
        var sampled = QuorumStaleness.SampleWithinVersions(system, versions, 20_000, new Xoshiro256(4));

        Assert.Equal(chance, QuorumStaleness.WithinVersions(system, versions).Value.ToDouble(), .0000005);
        Assert.Equal(chance, sampled.Share, Within(chance, sampled.Trials));
    }

    [Fact]
    public void The_derivation_goes_from_sets_to_versions() => Assert.Equal(
        ["C(3 - 1, 1) = 2", "C(3, 1) = 3", "2 / 3 = 2/3", "(2/3)^2 = 4/9", "1 - 4/9 = 5/9"],
        QuorumStaleness.WithinVersions(new(3, 1, 1), 2).Steps.Select(step => step.Formula));

    [Theory]
    [InlineData(0, 3333)]
    [InlineData(100, 7547)]
    [InlineData(300, 9668)]
    public void A_write_that_spreads_is_seen_sooner_or_later(int readMs, int freshOf10000)
    {
        var spreading = new QuorumPropagation(new(3, 1, 1), 100);

        Assert.Equal(freshOf10000 / 10_000.0, 1 - spreading.Miss(readMs).Value, .00005);
    }

    [Theory]
    [InlineData(5, 2, 2, 100, 50)]
    [InlineData(7, 1, 3, 20, 15)]
    [InlineData(3, 2, 2, 100, 0)]
    [InlineData(4, 4, 1, 100, 10)]
    [InlineData(6, 1, 1, 0, 0)]
    public void Drawn_delays_agree_with_the_sum(int n, int w, int r, double meanMs, double readMs)
    {
        var spreading = new QuorumPropagation(new(n, w, r), meanMs);
        var exact = spreading.Miss(readMs).Value;
        var sampled = spreading.SampleMiss(readMs, 20_000, new Xoshiro256(5));

        Assert.Equal(exact, sampled.Share, Within(exact, sampled.Trials));
    }

    [Fact]
    public void With_one_read_the_sum_is_the_first_chance_times_the_chance_to_be_late()
    {
        // R = 1 reads one replica. It's stale if it didn't acknowledge, (N - W) / N, and still lags, exp(-t / m).
        var spreading = new QuorumPropagation(new(7, 3, 1), 80);

        Assert.Equal(4 / 7.0 * Math.Exp(-33 / 80.0), spreading.Miss(33).Value, 1e-12);
    }

    [Fact]
    public void Numbers_outside_their_range_are_refused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => QuorumStaleness.WithinVersions(new(3, 1, 1), 0));
        Assert.Throws<ArgumentOutOfRangeException>(() => new QuorumPropagation(new(3, 1, 1), double.NaN));
        Assert.Throws<ArgumentOutOfRangeException>(() => new QuorumPropagation(new(3, 1, 1), 1).Miss(-1));
        Assert.Throws<ArgumentOutOfRangeException>(
            () => new QuorumPropagation(new(3, 1, 1), 1).SampleMiss(1, 0, 10, new Xoshiro256(1)));
    }

    private static double Within(double share, long trials) => 4 * Math.Sqrt(share * (1 - share) / trials) + 1e-12;
}
