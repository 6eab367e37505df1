using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Quorums;

/// <summary>
/// Formulas for probabilistically bounded staleness (PBS): how stale reads from partial quorums can be.
/// </summary>
/// <remarks>
/// P. Bailis et al., "Probabilistically Bounded Staleness for Practical Partial Quorums", VLDB 2012, section 3. Every
/// read set and the write set of every version are drawn independently, each set of its size equally likely.
/// </remarks>
public static class QuorumStaleness
{
    /// <summary>The maximum supported number of versions.</summary>
    public const int MostVersions = 100;

    private const int MaxFractionLength = 15;

    /// <summary>
    /// Returns the probability that a read returns one of the k latest versions (Bailis et al., section 3.1).
    /// </summary>
    /// <param name="system">The replica count (N) and the write and read quorum sizes (W and R).</param>
    /// <param name="versions">The number of versions (k); from 1 to 100.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="versions"/> is outside its range.</exception>
    public static Explained<Fraction> WithinVersions(QuorumSystem system, int versions)
    {
        Required.Within(versions, 1, MostVersions);
        var (miss, steps) = system.MissProbability;
        var missAll = miss.ToThe(versions);
        var within = Fraction.Of(missAll.Denominator - missAll.Numerator, missAll.Denominator);
        return new(within,
        [
            .. steps,
            new(
                versions == 1 ? "A read that misses the version." : $"A read that misses all of {versions} versions.",
                $"({miss})^{versions} = {FormatShare(missAll)}"),
            new("All other reads return one of them.", $"1 - {FormatShare(missAll)} = {FormatShare(within)}"),
        ]);
    }

    /// <summary>Estimates by simulation the probability that a read returns one of the k latest versions.</summary>
    /// <param name="system">The replica count (N) and the write and read quorum sizes (W and R).</param>
    /// <param name="versions">The number of versions (k); from 1 to 100.</param>
    /// <param name="trials">The number of trials; at least 1.</param>
    public static Estimate SampleWithinVersions(QuorumSystem system, int versions, int trials, Xoshiro256 random)
    {
        Required.Within(versions, 1, MostVersions);
        var draw = new SetDraw(system.Replicas, random);
        return Draw.Share(trials, () =>
        {
            draw.Mark(system.ReadQuorum);
            for (var version = 0; version < versions; version++)
            {
                if (draw.MeetsMarked(system.WriteQuorum))
                {
                    return true;
                }
            }

            return false;
        });
    }

    /// <summary>
    /// Returns the probability that a client's read is no older than its previous read (Bailis et al., section 3.2).
    /// </summary>
    /// <param name="system">The replica count (N) and the write and read quorum sizes (W and R).</param>
    /// <param name="writesPerRead">
    /// How many versions are written, by all clients, between two reads of the client; from 0 to 1000.
    /// </param>
    /// <exception cref="ArgumentOutOfRangeException">
    /// <paramref name="writesPerRead"/> is outside its range.
    /// </exception>
    public static Explained<double> MonotonicReads(QuorumSystem system, double writesPerRead)
    {
        Required.Within(writesPerRead, 0, 1000);
        var (miss, steps) = system.MissProbability;
        var chance = 1 - Math.Pow(miss.ToDouble(), 1 + writesPerRead);
        return new(chance,
        [
            .. steps,
            new(
                "To go back in time, a read has to miss the version the client has seen and every newer one.",
                $"1 - ({miss})^(1 + {Figure.Format(writesPerRead, 3)}) = {Figure.Percent(chance, 2)}"),
        ]);
    }

    /// <summary>
    /// Returns a lower bound on the busiest replica's load, from 0 to 1, if reads can miss the k latest versions with
    /// probability p (Bailis et al., section 3.3).
    /// </summary>
    /// <param name="replicas">The number of replicas (N); from 1 to 1000.</param>
    /// <param name="missed">The probability of missing all k latest versions (p); from 0 to 1.</param>
    /// <param name="versions">The number of versions (k); from 1 to 100.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    /// <remarks>
    /// A bound: p = 0 gives 1/sqrt(N), that of strict quorums (M. Naor, A. Wool, "The Load, Capacity, and Availability
    /// of Quorum Systems", SIAM J. Comput. 27(2), 1998).
    /// </remarks>
    public static Explained<double> LeastLoad(int replicas, double missed, int versions)
    {
        Required.Within(replicas, 1, QuorumSystem.MostReplicas);
        Required.Within(missed, 0, 1);
        Required.Within(versions, 1, MostVersions);
        var each = Math.Pow(missed, 1.0 / versions);
        var load = (1 - Math.Sqrt(each)) / Math.Sqrt(replicas);
        return new(load,
        [
            new(
                "The allowed chance that a read misses any one version.",
                $"{Figure.Format(missed, 6)}^(1/{versions}) = {Figure.Format(each, 6)}"),
            new(
                "The bound for quorums that miss each other this often.",
                $"(1 - sqrt({Figure.Format(each, 6)})) / sqrt({replicas}) = {Figure.Format(load, 6)}"),
        ]);
    }

    /// <summary>Formats a fraction exactly if it is short, or as a decimal otherwise.</summary>
    private static string FormatShare(Fraction share)
    {
        var exact = share.ToString();
        return exact.Length <= MaxFractionLength ? exact : Figure.Format(share.ToDouble(), 6);
    }
}
