using Interview.Simulation.Clusters.Timed;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Quorums;

/// <summary>The WARS model: simulates the staleness and latency of partial quorums from message delays.</summary>
/// <remarks>
/// P. Bailis et al., VLDB 2012, section 4.1: a write goes to all N and returns at the W-th acknowledgment; a read that
/// starts t later goes to all N and returns at the R-th response. It is stale if each of those R replicas got the read
/// before the write. There is no closed form for real delays, so the model is sampled.
/// </remarks>
/// <param name="System">The replica count (N) and the write and read quorum sizes (W and R).</param>
/// <param name="Delays">The delays of the messages.</param>
public sealed record WarsModel(QuorumSystem System, WarsDelays Delays)
{
    /// <summary>Simulates pairs of a write and a subsequent read.</summary>
    /// <param name="trials">The number of pairs; from 1 to 10,000,000.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="trials"/> is outside its range.</exception>
    public WarsSample Sample(int trials, Xoshiro256 random)
    {
        Required.Within(trials, 1, 10_000_000);
        var waits = new double[trials];
        var writes = new double[trials];
        var reads = new double[trials];
        var replicas = System.Replicas;
        var writeArrivals = new double[replicas];
        var acknowledgments = new double[replicas];
        var readArrivals = new double[replicas];
        var responses = new double[replicas];
        var waitsUntilFresh = new double[replicas];
        for (var trial = 0; trial < trials; trial++)
        {
            DrawInto(Delays.Write, Delays.Acknowledgement, writeArrivals, acknowledgments, random);
            DrawInto(Delays.Read, Delays.Response, readArrivals, responses, random);
            Array.Sort(acknowledgments);
            writes[trial] = acknowledgments[System.WriteQuorum - 1];

            // A read must start this long after the write returns to reach a replica no sooner than the write does.
            for (var i = 0; i < replicas; i++)
            {
                waitsUntilFresh[i] = Math.Max(0, writeArrivals[i] - writes[trial] - readArrivals[i]);
            }

            // Sort by response time: only the first R responses count.
            Array.Sort(responses, waitsUntilFresh);
            reads[trial] = responses[System.ReadQuorum - 1];
            waits[trial] = Min(waitsUntilFresh.AsSpan(0, System.ReadQuorum));
        }

        Array.Sort(waits);
        Array.Sort(writes);
        Array.Sort(reads);
        return new WarsSample(waits, writes, reads);
    }

    /// <summary>Samples each replica's one-way and round-trip times, in milliseconds.</summary>
    private void DrawInto(Latency request, Latency reply, double[] arrival, double[] roundTrip, Xoshiro256 random)
    {
        int? localReplica = null;
        if (Delays.FarMicroseconds > 0)
        {
            localReplica = random.Below(arrival.Length);
        }

        for (var i = 0; i < arrival.Length; i++)
        {
            var isRemote = localReplica is not null && i != localReplica;
            var extraMicroseconds = isRemote ? Delays.FarMicroseconds : 0;
            arrival[i] = (request.Draw(random) + extraMicroseconds) / 1000.0;
            roundTrip[i] = arrival[i] + ((reply.Draw(random) + extraMicroseconds) / 1000.0);
        }
    }

    private static double Min(ReadOnlySpan<double> values)
    {
        var min = values[0];
        foreach (var value in values[1..])
        {
            min = Math.Min(min, value);
        }

        return min;
    }
}

/// <summary>The staleness and latency results of a WARS simulation.</summary>
public sealed class WarsSample
{
    private readonly double[] _waits;
    private readonly double[] _writes;
    private readonly double[] _reads;

    internal WarsSample(double[] waits, double[] writes, double[] reads)
    {
        _waits = waits;
        _writes = writes;
        _reads = reads;
    }

    /// <summary>Estimates the fraction of reads that see a write if they start a given time after it returns.</summary>
    /// <param name="afterMs">The time since the write returned, in milliseconds; at least 0.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="afterMs"/> is negative or not finite.</exception>
    public Estimate ConsistentAfter(double afterMs)
    {
        Required.Within(afterMs, 0, double.MaxValue);
        var firstStale = Array.FindIndex(_waits, wait => wait > afterMs);
        var consistentReads = firstStale < 0 ? _waits.Length : firstStale;
        return new Estimate(consistentReads, _waits.Length);
    }

    /// <summary>Returns the milliseconds until a given fraction of reads see a write (t-visibility).</summary>
    /// <param name="share">The quantile, from 0 to 1, such as 0.999.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="share"/> is outside its range.</exception>
    public double VisibleAfterMs(double share) => Quantile(_waits, share);

    /// <summary>Returns a quantile of write latency, in milliseconds.</summary>
    /// <param name="share">The quantile, from 0 to 1, such as 0.999.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="share"/> is outside its range.</exception>
    public double WriteMs(double share) => Quantile(_writes, share);

    /// <summary>Returns a quantile of read latency, in milliseconds.</summary>
    /// <param name="share">The quantile, from 0 to 1, such as 0.999.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="share"/> is outside its range.</exception>
    public double ReadMs(double share) => Quantile(_reads, share);

    private static double Quantile(double[] sorted, double share)
    {
        Required.Within(share, 0, 1);
        var rank = (int)Math.Ceiling(share * sorted.Length);
        return sorted[Math.Clamp(rank - 1, 0, sorted.Length - 1)];
    }
}
