namespace Interview.Simulation.Clusters.Protocols.LeaderLease;

/// <summary>The lease protocol's process counts, lease duration, and clock drift bound.</summary>
/// <param name="Grantors">
/// The number of grantors, indexed first; from 1 to 31. A lease needs a majority of them.
/// </param>
/// <param name="Holders">The number of processes that compete for the lease, indexed next; from 1 to 31.</param>
internal sealed record LeaseOptions(int Grantors, int Holders)
{
    private const long Million = 1_000_000;

    /// <summary>The lease duration on a grantor's clock, in microseconds; from 1 to 10^9.</summary>
    public long LengthMicroseconds { get; init; } = 1_000_000;

    /// <summary>
    /// The assumed clock drift bound; from 0 to 500,000 ppm. A holder shortens its lease enough that leases never
    /// overlap within this bound.
    /// </summary>
    public int DriftPartsPerMillion { get; init; } = 1_000;

    /// <summary>The maximum delay before a process requests the lease, in microseconds; at least 0.</summary>
    public long RetryMicroseconds { get; init; } = 200_000;

    /// <summary>Whether a grantor that has crashed waits for a whole lease before it grants again.</summary>
    public bool WaitsAfterCrash { get; init; } = true;

    /// <summary>The total number of processes.</summary>
    public int Processes => Grantors + Holders;

    /// <summary>How long a holder uses the lease after requesting it, in microseconds on its own clock.</summary>
    /// <remarks>The holder's clock may be slow and a grantor's fast: length x (1 - drift) / (1 + drift).</remarks>
    public long UsableMicroseconds =>
        (long)((Int128)LengthMicroseconds * (Million - DriftPartsPerMillion) / (Million + DriftPartsPerMillion));

    internal int Majority => (Grantors / 2) + 1;

    internal LeaseOptions Validate()
    {
        Cluster.CheckRange(Grantors, 1, 31, nameof(Grantors));
        Cluster.CheckRange(Holders, 1, 31, nameof(Holders));
        Cluster.CheckRange(LengthMicroseconds, 1, 1_000 * Million, nameof(LengthMicroseconds));
        Cluster.CheckRange(DriftPartsPerMillion, 0, Million / 2, nameof(DriftPartsPerMillion));
        Cluster.CheckRange(RetryMicroseconds, 0, int.MaxValue, nameof(RetryMicroseconds));
        return this;
    }
}
