using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Internal;

namespace Interview.Web.Shared;

/// <summary>A fixed-window rate limiter for one process. Each key's window starts with its first request.</summary>
/// <remarks>The limiters in System.Threading.RateLimiting can't refund a permit, which sign-in needs.</remarks>
internal sealed class KeyedRateLimiter(TimeSpan window, TimeProvider? time = null) : IDisposable
{
    private readonly MemoryCache _counters = new(new MemoryCacheOptions { Clock = new CacheClock(time) });
    private readonly Lock _lock = new();

    /// <summary>Takes permits for a key. If that would exceed the limit, it takes none and returns false.</summary>
    public bool TryAcquire(string key, int limit, int permits = 1)
    {
        lock (_lock)
        {
            var counter = _counters.Get<Counter>(key) ?? _counters.Set(key, new Counter(), window);
            var available = limit - counter.Used;
            if (available == 0 || permits > available)
            {
                return false;
            }

            counter.Used += permits;
            return true;
        }
    }

    /// <summary>Returns one permit to a key's current window.</summary>
    public void Refund(string key)
    {
        lock (_lock)
        {
            if (_counters.Get<Counter>(key) is { Used: > 0 } counter)
            {
                counter.Used--;
            }
        }
    }

    public void Dispose() => _counters.Dispose();

    private sealed class CacheClock(TimeProvider? time) : ISystemClock
    {
        public DateTimeOffset UtcNow => (time ?? TimeProvider.System).GetUtcNow();
    }

    private sealed class Counter
    {
        public int Used { get; set; }
    }
}
