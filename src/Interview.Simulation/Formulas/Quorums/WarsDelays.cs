using Interview.Simulation.Clusters.Timed;

namespace Interview.Simulation.Formulas.Quorums;

/// <summary>The four one-way latencies of the WARS model: write, acknowledgment, read, and response.</summary>
/// <param name="Write">The latency of a write from the coordinator to a replica (W).</param>
/// <param name="Acknowledgement">The latency of the replica's acknowledgment (A).</param>
/// <param name="Read">The latency of a read from the coordinator to a replica (R).</param>
/// <param name="Response">The latency of the replica's response (S).</param>
/// <param name="FarMicroseconds">
/// The extra one-way latency to every replica except the coordinator's local one, in microseconds. If positive, the
/// write and read coordinators each get an independently chosen local replica.
/// </param>
/// <remarks>
/// P. Bailis et al., VLDB 2012, section 4.1 and table 3: fits to measurements from 2012. With these fits, 99.9%
/// t-visibility is up to 15% longer than in the paper's table 4: 52 ms on spinning disks, not 45.5.
/// </remarks>
public sealed record WarsDelays(
    Latency Write, Latency Acknowledgement, Latency Read, Latency Response, long FarMicroseconds = 0)
{
    private static readonly Latency Ssd = MixedLatency.LinkedInSolidState;
    private static readonly Latency DiskWrite = Fit(bodyShare: .38, scaleMs: 1.05, shape: 1.51, tailRate: .183);
    private static readonly Latency YammerWrite = Fit(bodyShare: .939, scaleMs: 3, shape: 3.35, tailRate: .0028);
    private static readonly Latency YammerRest = Fit(bodyShare: .982, scaleMs: 1.5, shape: 3.8, tailRate: .0217);

    /// <summary>The latencies of LinkedIn's Voldemort on SSDs (LNKD-SSD).</summary>
    public static WarsDelays LinkedInSsd { get; } = new(Ssd, Ssd, Ssd, Ssd);

    /// <summary>
    /// The latencies of LinkedIn's Voldemort on spinning disks (LNKD-DISK). Only writes wait for the disk.
    /// </summary>
    public static WarsDelays LinkedInDisk { get; } = new(DiskWrite, Ssd, Ssd, Ssd);

    /// <summary>The latencies of Yammer's Riak (YMMR).</summary>
    public static WarsDelays Yammer { get; } = new(YammerWrite, YammerRest, YammerRest, YammerRest);

    /// <summary>The LNKD-DISK latencies with each replica in its own data center, 75 ms apart one way (WAN).</summary>
    public static WarsDelays Wan { get; } = LinkedInDisk with { FarMicroseconds = 75_000 };

    /// <summary>
    /// Creates a mixture of a Pareto body and an exponential tail from the paper's millisecond parameters.
    /// </summary>
    private static MixedLatency Fit(double bodyShare, double scaleMs, double shape, double tailRate) => new(
    [
        new(bodyShare, new ParetoLatency(1000 * scaleMs, shape)),
        new(1 - bodyShare, new ExponentialLatency(1000 / tailRate)),
    ]);
}
