namespace Interview.Simulation.Formulas.Leases;

/// <summary>Formulas for Redlock, a lock with a TTL that is held on a majority of independent servers.</summary>
/// <remarks>
/// "Distributed Locks with Redis", redis.io, the Redlock algorithm. The clock drift allowance (1% of the TTL, plus 2 ms
/// for expiration precision) comes from the reference implementation, redlock-rb.
/// </remarks>
public static class Redlock
{
    /// <summary>The maximum supported number of servers.</summary>
    public const int MaxServers = 1000;

    /// <summary>The maximum supported duration in milliseconds: about 11 days.</summary>
    public const int MaxMs = 1_000_000_000;

    /// <summary>Returns the number of servers that must grant the lock: floor(N / 2) + 1.</summary>
    /// <param name="servers">The number of servers (N); from 1 to 1000.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="servers"/> is outside its range.</exception>
    public static Explained<int> Majority(int servers)
    {
        Required.Within(servers, 1, MaxServers);
        var majority = (servers / 2) + 1;
        return new(majority,
            [new("More than half of the servers must grant the lock.", $"floor({servers} / 2) + 1 = {majority}")]);
    }

    /// <summary>Returns the number of server failures that the lock tolerates: N minus a majority.</summary>
    /// <param name="servers">The number of servers (N); from 1 to 1000.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="servers"/> is outside its range.</exception>
    public static Explained<int> Tolerates(int servers)
    {
        var (majority, steps) = Majority(servers);
        return new(servers - majority,
            [.. steps, new("The others may be down.", $"{servers} - {majority} = {servers - majority}")]);
    }

    /// <summary>Returns the clock drift allowance in milliseconds: 1% of the TTL plus 2.</summary>
    /// <param name="ttlMs">The time to live of the lock in milliseconds; from 1 to 10^9.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="ttlMs"/> is outside its range.</exception>
    public static Explained<decimal> Drift(int ttlMs)
    {
        Required.Within(ttlMs, 1, MaxMs);
        var drift = (0.01m * ttlMs) + 2;
        return new(drift,
        [
            new(
                "The clock drift allowance is 1% of the TTL plus 2 ms.",
                $"0.01 * {ttlMs} + 2 = {Figure.Format(drift, 2)}"),
        ]);
    }

    /// <summary>
    /// Returns the lock's remaining validity in milliseconds after a majority grants it. Zero or less means that
    /// acquisition failed.
    /// </summary>
    /// <param name="ttlMs">The time to live of the lock in milliseconds; from 1 to 10^9.</param>
    /// <param name="elapsedMs">How long it took to ask the servers, in milliseconds; from 0 to 10^9.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Explained<decimal> Validity(int ttlMs, int elapsedMs)
    {
        var (drift, steps) = Drift(ttlMs);
        Required.Within(elapsedMs, 0, MaxMs);
        var validity = ttlMs - elapsedMs - drift;
        return new(validity,
        [
            .. steps,
            new(
                "The TTL minus the time to acquire the lock and the drift allowance.",
                $"{ttlMs} - {elapsedMs} - {Figure.Format(drift, 2)} = {Figure.Format(validity, 2)}"),
        ]);
    }
}
