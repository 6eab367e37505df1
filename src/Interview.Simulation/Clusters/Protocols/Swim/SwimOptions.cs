namespace Interview.Simulation.Clusters.Protocols.Swim;

/// <summary>The group size and failure detection settings for SWIM.</summary>
/// <param name="Members">The number of members; from 2 to 64.</param>
internal sealed record SwimOptions(int Members)
{
    /// <summary>The number of members asked to probe an unresponsive peer (k in the paper); at least 0.</summary>
    public int Proxies { get; init; } = 2;

    /// <summary>The length of a protocol period, in microseconds; at least 1.</summary>
    public long PeriodMicroseconds { get; init; } = 1_000_000;

    /// <summary>How long a member waits for an answer before it asks the proxies, in microseconds.</summary>
    public long AnswerMicroseconds { get; init; } = 300_000;

    /// <summary>How long a member is suspected before it counts as dead, in microseconds; at least 0.</summary>
    public long SuspicionMicroseconds { get; init; } = 3_000_000;

    internal SwimOptions Validate()
    {
        Cluster.CheckRange(Members, 2, 64, nameof(Members));
        Cluster.CheckRange(Proxies, 0, 64, nameof(Proxies));
        Cluster.CheckRange(PeriodMicroseconds, 1, int.MaxValue, nameof(PeriodMicroseconds));
        Cluster.CheckRange(AnswerMicroseconds, 0, PeriodMicroseconds, nameof(AnswerMicroseconds));
        Cluster.CheckRange(SuspicionMicroseconds, 0, int.MaxValue, nameof(SuspicionMicroseconds));
        return this;
    }
}
