namespace Interview.Simulation.Formulas.Leases;

/// <summary>An immutable lock server that holds at most one lock and expires it by its own clock.</summary>
/// <param name="Holder">The client that holds the lock, or null.</param>
/// <param name="EndsAtMs">The lock's expiration time on the server's clock, in milliseconds.</param>
/// <param name="AheadMs">How far the server's clock is ahead of real time, in milliseconds.</param>
/// <remarks>
/// Models the commands in "Distributed Locks with Redis", redis.io: SET NX PX, and delete only if the caller owns the
/// key. Unlike Redis, it also numbers its grants, as Chubby and etcd do.
/// </remarks>
public sealed record LockServer(string? Holder, long EndsAtMs, long AheadMs)
{
    /// <summary>A server with no lock and an accurate clock.</summary>
    public static LockServer Empty { get; } = new(null, 0, 0);

    /// <summary>The fencing token of the latest grant. The first is 1, and each new grant gets a higher one.</summary>
    public long FencingToken { get; init; }

    /// <summary>Determines whether the lock is held and unexpired at a given time.</summary>
    /// <param name="nowMs">Real time in milliseconds.</param>
    public bool IsHeldAt(long nowMs) => Holder is not null && nowMs + AheadMs < EndsAtMs;

    /// <summary>
    /// Returns the server after a client tries to acquire the lock, or unchanged if it is already held.
    /// </summary>
    /// <param name="client">The client's name.</param>
    /// <param name="ttlMs">The time to live in milliseconds; from 1 to 10^9.</param>
    /// <param name="nowMs">Real time in milliseconds.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="ttlMs"/> is outside its range.</exception>
    public LockServer Acquire(string client, int ttlMs, long nowMs)
    {
        var endsAtMs = GetExpiry(ttlMs, nowMs);
        if (IsHeldAt(nowMs))
        {
            return this;
        }

        return this with { Holder = client, EndsAtMs = endsAtMs, FencingToken = FencingToken + 1 };
    }

    /// <summary>
    /// Tries to acquire the lock. Unlike <see cref="FencingToken"/>, it never returns another client's token.
    /// </summary>
    /// <returns>The server afterward, and the client's fencing token, which is null if the lock is held.</returns>
    /// <inheritdoc cref="Acquire"/>
    public (LockServer Server, long? Token) TryAcquire(string client, int ttlMs, long nowMs)
    {
        var server = Acquire(client, ttlMs, nowMs);
        return (server, IsHeldAt(nowMs) ? null : server.FencingToken);
    }

    /// <summary>
    /// Returns the server after a client restarts its lock's TTL, or unchanged if it doesn't hold the lock anymore.
    /// </summary>
    /// <inheritdoc cref="Acquire"/>
    public LockServer Renew(string client, int ttlMs, long nowMs)
    {
        var endsAtMs = GetExpiry(ttlMs, nowMs);
        return Holder == client && IsHeldAt(nowMs) ? this with { EndsAtMs = endsAtMs } : this;
    }

    /// <summary>
    /// Returns the server after a client releases the lock, or unchanged if that client isn't the holder.
    /// </summary>
    /// <param name="client">The client's name.</param>
    public LockServer Release(string client) => Holder == client ? this with { Holder = null } : this;

    /// <summary>Returns the server after a restart that loses the lock. Its fencing tokens start over, too.</summary>
    public LockServer Restart() => this with { Holder = null, FencingToken = 0 };

    /// <summary>Returns the server after its clock jumps forward.</summary>
    /// <param name="byMs">How far, in milliseconds; at least 0.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="byMs"/> is negative.</exception>
    public LockServer AdvanceClock(long byMs) =>
        this with { AheadMs = AheadMs + Required.Within(byMs, 0, int.MaxValue) };

    private long GetExpiry(int ttlMs, long nowMs)
    {
        Required.Within(ttlMs, 1, Redlock.MaxMs);
        return nowMs + AheadMs + ttlMs;
    }
}
