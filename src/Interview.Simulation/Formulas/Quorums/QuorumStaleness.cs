using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Quorums;

/// <summary>
/// Formulas for probabilistically bounded staleness (PBS): how stale reads from partial quorums can be.
/// </summary>
/// <remarks>
/// P. Bailis et al., "Probabilistically Bounded Staleness for Practical Partial Quorums", VLDB 2012, section 3. Every
/// read set and the write set of every version are drawn independently, each set of its size equally likely.
/// </remarks>
internal static class QuorumStaleness
{
    /// <summary>The maximum supported number of versions.</summary>
    public const int MaxVersions = 100;

    private const int MaxFractionLength = 15;

    /// <summary>
    /// Returns the probability that a read returns one of the k latest versions (Bailis et al., section 3.1).
    /// </summary>
    /// <param name="system">The replica count (N) and the write and read quorum sizes (W and R).</param>
    /// <param name="versions">The number of versions (k); from 1 to 100.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="versions"/> is outside its range.</exception>
    public static Explained<Fraction> WithinVersions(QuorumSystem system, int versions)
    {
        Required.Within(versions, 1, MaxVersions);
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
        Required.Within(versions, 1, MaxVersions);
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

    /// <summary>Formats a fraction exactly if it is short, or as a decimal otherwise.</summary>
    private static string FormatShare(Fraction share)
    {
        var exact = share.ToString();
        return exact.Length <= MaxFractionLength ? exact : Figure.Format(share.ToDouble(), 6);
    }
}
