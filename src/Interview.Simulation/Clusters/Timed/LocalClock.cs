using System.Runtime.InteropServices;

namespace Interview.Simulation.Clusters.Timed;

/// <summary>The skew and drift of a process's clock.</summary>
/// <param name="SkewMicroseconds">The initial offset from true time: positive if ahead, negative if behind.</param>
/// <param name="DriftPartsPerMillion">
/// The rate error: 0 for an accurate clock, -1,000,000 for a stopped one, and at most 1,000,000.
/// </param>
/// <remarks>
/// The reading passed with each input reflects skew, drift, and jumps. Timers use a monotonic clock that has the same
/// drift but never jumps.
/// </remarks>
[StructLayout(LayoutKind.Auto)]
public readonly record struct LocalClock(long SkewMicroseconds, int DriftPartsPerMillion)
{
    private const int Million = 1_000_000;

    /// <summary>Returns the clock's reading at a true time, ignoring jumps.</summary>
    /// <param name="nowMicroseconds">The true time since the start.</param>
    public long Reading(long nowMicroseconds)
    {
        if (DriftPartsPerMillion == 0)
        {
            return SkewMicroseconds + nowMicroseconds;
        }

        var drift = (long)((Int128)nowMicroseconds * DriftPartsPerMillion / Million);
        return SkewMicroseconds + nowMicroseconds + drift;
    }

    /// <summary>Converts a duration on this clock to true time.</summary>
    /// <param name="localMicroseconds">The time on this clock; at least 0.</param>
    /// <returns>The true duration, or null if the clock is stopped.</returns>
    public long? TrueTime(long localMicroseconds) => DriftPartsPerMillion switch
    {
        0 => localMicroseconds,
        <= -Million => null,
        _ => (long)((Int128)localMicroseconds * Million / (Million + DriftPartsPerMillion)),
    };

    internal void Check() =>
        Cluster.CheckRange(DriftPartsPerMillion, -Million, Million, nameof(DriftPartsPerMillion));
}
