using Interview.Simulation.Formulas.Leases;

namespace Interview.Simulation.Tests.Formulas.Leases;

public sealed class LockServerTests
{
    private static readonly LockServer HeldByA = LockServer.Empty.Acquire("A", 1000, nowMs: 0);

    [Theory]
    [InlineData("B", 999, null)]
    [InlineData("A", 999, null)]
    [InlineData("B", 1000, 2L)]
    public void Only_a_grant_comes_with_a_token(string client, long nowMs, long? token) =>
        Assert.Equal(token, LockServer.Empty.Acquire("A", 1000, nowMs: 0).TryAcquire(client, 1000, nowMs).Token);

    [Fact]
    public void A_key_is_given_to_the_first_who_asks() => Assert.Equal("A", HeldByA.Acquire("B", 1000, 999).Holder);

    [Fact]
    public void A_key_that_is_over_is_given_to_the_next() => Assert.Equal("B", HeldByA.Acquire("B", 1000, 1000).Holder);

    [Fact]
    public void Only_its_holder_takes_a_key_back()
    {
        Assert.Equal("A", HeldByA.Release("B").Holder);
        Assert.Null(HeldByA.Release("A").Holder);
    }

    [Theory]
    [InlineData(899, true)]
    [InlineData(900, false)]
    public void A_clock_that_jumps_past_the_rest_of_the_time_drops_the_key(long byMs, bool held) =>
        Assert.Equal(held, HeldByA.AdvanceClock(byMs).IsHeldAt(100));

    [Fact]
    public void A_clock_that_is_ahead_does_not_shorten_a_later_key() =>
        Assert.True(LockServer.Empty.AdvanceClock(5000).Acquire("A", 1000, 0).IsHeldAt(999));

    [Fact]
    public void A_jump_back_or_a_key_without_time_is_refused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => LockServer.Empty.AdvanceClock(-1));
        Assert.Throws<ArgumentOutOfRangeException>(() => LockServer.Empty.Acquire("A", 0, 0));
    }

    [Fact]
    public void Only_a_new_grant_gets_a_higher_fencing_token()
    {
        var first = LockServer.Empty.Acquire("A", 1000, nowMs: 0);

        Assert.Equal(1, first.Acquire("B", 1000, nowMs: 999).FencingToken);
        Assert.Equal(1, first.Renew("A", 1000, nowMs: 999).FencingToken);
        Assert.Equal(2, first.Acquire("B", 1000, nowMs: 1000).FencingToken);
        Assert.Equal(2, first.Release("A").Acquire("A", 1000, nowMs: 1).FencingToken);
    }

    [Theory]
    [InlineData("A", 999, true)]
    [InlineData("A", 1000, false)]
    [InlineData("B", 999, false)]
    public void Only_the_holder_can_renew_and_only_in_time(string client, long nowMs, bool isRenewed) =>
        Assert.Equal(isRenewed, HeldByA.Renew(client, 1000, nowMs).IsHeldAt(1500));
}
