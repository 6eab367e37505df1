using Interview.Web.Shared;
using Microsoft.Extensions.Time.Testing;

namespace Interview.Web.UnitTests.Shared;

public sealed class KeyedRateLimiterTests : IDisposable
{
    private readonly FakeTimeProvider _clock = new();
    private readonly KeyedRateLimiter _limiter;

    public KeyedRateLimiterTests()
    {
        _limiter = new KeyedRateLimiter(TimeSpan.FromMinutes(1), _clock);
    }

    public void Dispose() => _limiter.Dispose();

    [Fact]
    public void Each_key_gets_exactly_its_limit_under_concurrency()
    {
        var acquired = ParallelEnumerable.Range(0, 1000).Count(i => _limiter.TryAcquire($"{i % 2}", limit: 100));

        Assert.Equal(200, acquired);
    }

    [Fact]
    public void A_rejected_request_takes_no_permits()
    {
        Assert.True(_limiter.TryAcquire("key", limit: 3, permits: 2));
        Assert.False(_limiter.TryAcquire("key", limit: 3, permits: 2));
        Assert.True(_limiter.TryAcquire("key", limit: 3));
    }

    [Fact]
    public void Later_requests_do_not_extend_the_window()
    {
        Assert.True(_limiter.TryAcquire("key", limit: 2));
        _clock.Advance(TimeSpan.FromSeconds(59));
        Assert.True(_limiter.TryAcquire("key", limit: 2));
        Assert.False(_limiter.TryAcquire("key", limit: 2));

        _clock.Advance(TimeSpan.FromSeconds(1));

        Assert.True(_limiter.TryAcquire("key", limit: 2, permits: 2));
    }

    [Fact]
    public void A_refund_returns_only_a_permit_that_was_taken()
    {
        Assert.True(_limiter.TryAcquire("key", limit: 1));

        _limiter.Refund("key");
        _limiter.Refund("key");

        Assert.True(_limiter.TryAcquire("key", limit: 1));
        Assert.False(_limiter.TryAcquire("key", limit: 1));
    }
}
