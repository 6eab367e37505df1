using Interview.Simulation.Formulas.Leases;

namespace Interview.Simulation.Tests.Formulas.Leases;

public sealed class LeaseTests
{
    [Theory]
    // Thirds of 9 s are at 3, 6 and 9 s; thirds of 10 s at 3.333, 6.666 and 10 s.
    [InlineData(9_000, 0, 0)]
    [InlineData(9_000, 3_000, 0)]
    [InlineData(9_000, 3_001, 3_000)]
    [InlineData(9_000, 10_000, 9_000)]
    [InlineData(10_000, 2_000, 0)]
    [InlineData(10_000, 3_333, 0)]
    [InlineData(10_000, 3_334, 3_333)]
    [InlineData(10_000, 10_000, 6_666)]
    [InlineData(10_000, 10_001, 10_000)]
    public void A_holder_renews_at_every_third_before_its_pause(int ttlMs, long pausedFromMs, long renewedAtMs) =>
        Assert.Equal(renewedAtMs, new Lease(ttlMs, 0).RenewedUntil(pausedFromMs).GrantedAtMs);

    [Fact]
    public void Numbers_outside_their_range_are_refused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => new Lease(0, 0));
        Assert.Throws<ArgumentOutOfRangeException>(() => new Lease(1, -1));
    }
}
