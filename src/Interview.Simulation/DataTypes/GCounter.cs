using Interview.Simulation.Clocks;

namespace Interview.Simulation.DataTypes;

/// <summary>A grow-only counter CRDT, with one count per replica, merged by taking the maximum.</summary>
/// <remarks>
/// M. Shapiro et al., INRIA RR-7506, 2011, section 3.1.2. A replica changes its own count only; that is why the larger
/// of two counts is always the newer.
/// </remarks>
internal sealed record GCounter : IMergeable<GCounter>
{
    private readonly VersionVector _counts;

    private GCounter(VersionVector counts)
    {
        _counts = counts;
    }

    /// <summary>A counter at 0.</summary>
    public static GCounter Zero { get; } = new(VersionVector.Empty);

    /// <summary>The sum of all counts.</summary>
    public long Value => _counts.Total;

    /// <summary>Returns the counter after a replica increments it.</summary>
    /// <param name="replica">The local replica's ID.</param>
    /// <param name="by">The increment; at least 0.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="by"/> is negative.</exception>
    public GCounter Add(int replica, long by)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(by);
        return by == 0 ? this : new GCounter(_counts.Increment(replica, by));
    }

    /// <inheritdoc/>
    public GCounter Merge(GCounter other) => new(_counts.Merge(other._counts));
}
