namespace Interview.Simulation.Formulas.Leases;

/// <summary>A time-limited lock that expires unless its holder renews it.</summary>
/// <param name="TtlMs">How long a grant or renewal is good for, in milliseconds; from 1 to 10^9.</param>
/// <param name="GrantedAtMs">The time of the grant or latest renewal, in milliseconds; at least 0.</param>
/// <remarks>
/// C. Gray, D. Cheriton, "Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency", SOSP
/// 1989. A lease is valid from its grant time, inclusive, to its end, exclusive.
/// </remarks>
public sealed record Lease(int TtlMs, long GrantedAtMs)
{
    /// <summary>The maximum TTL in milliseconds: about 11 days.</summary>
    internal const int MaxMs = 1_000_000_000;

    /// <summary>How long a grant or renewal is good for, in milliseconds; from 1 to 10^9.</summary>
    public int TtlMs { get; } = Required.Within(TtlMs, 1, MaxMs, nameof(TtlMs));

    /// <summary>The time of the grant or latest renewal, in milliseconds; at least 0.</summary>
    public long GrantedAtMs { get; } = Required.Within(GrantedAtMs, 0, long.MaxValue / 2, nameof(GrantedAtMs));

    /// <summary>The expiration time: the first millisecond at which the lease is no longer valid.</summary>
    public long EndsAtMs => GrantedAtMs + TtlMs;

    /// <summary>Returns the lease after its holder renews it every third of the TTL until pausing.</summary>
    /// <param name="pausedFromMs">
    /// The start of the pause, in milliseconds. A renewal due at exactly that time is missed.
    /// </param>
    /// <remarks>Renewal times are rounded down to whole milliseconds.</remarks>
    internal Lease RenewedUntil(long pausedFromMs)
    {
        var renewals = Math.Max(0, pausedFromMs - GrantedAtMs) * 3 / TtlMs;
        while (renewals > 0 && RenewalAt(renewals) >= pausedFromMs)
        {
            renewals--;
        }

        // Renewing every third of the TTL means that the lease can't expire while the holder is running.
        return new Lease(TtlMs, RenewalAt(renewals));
    }

    /// <summary>Returns the time of the kth renewal in milliseconds, at one renewal per third of the TTL.</summary>
    /// <param name="k">Which renewal; 0 is the grant.</param>
    internal long RenewalAt(long k) => GrantedAtMs + (k * TtlMs / 3);
}
