namespace Interview.Simulation.Formulas.Leases;

/// <summary>An immutable lock server that holds at most one lock and expires it by its own clock.</summary>
/// <param name="Holder">The client that holds the lock, or null.</param>
/// <param name="EndsAtMs">The lock's expiration time on the server's clock, in milliseconds.</param>
/// <param name="AheadMs">How far the server's clock is ahead of real time, in milliseconds.</param>
/// <remarks>
/// Models the commands in "Distributed Locks with Redis", redis.io: SET NX PX, and delete only if the caller owns the
/// key.
/// </remarks>
public sealed record LockServer(string? Holder, long EndsAtMs, long AheadMs)
{
    /// <summary>A server with no lock and an accurate clock.</summary>
    public static LockServer Empty { get; } = new(null, 0, 0);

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
    public LockServer Asked(string client, int ttlMs, long nowMs)
    {
        Required.Within(ttlMs, 1, Redlock.MostMs);
        return IsHeldAt(nowMs) ? this : this with { Holder = client, EndsAtMs = nowMs + AheadMs + ttlMs };
    }

    /// <summary>
    /// Returns the server after a client releases the lock, or unchanged if that client isn't the holder.
    /// </summary>
    /// <param name="client">The client's name.</param>
    public LockServer Released(string client) => Holder == client ? Forgetful() : this;

    /// <summary>Returns the server after a restart that loses the lock.</summary>
    public LockServer Forgetful() => this with { Holder = null };

    /// <summary>Returns the server after its clock jumps forward.</summary>
    /// <param name="byMs">How far, in milliseconds; at least 0.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="byMs"/> is negative.</exception>
    public LockServer Jumped(long byMs) => this with { AheadMs = AheadMs + Required.Within(byMs, 0, int.MaxValue) };
}
