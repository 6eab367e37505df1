using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.Quorums;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.Pbs;

/// <summary>The exact and sampled probabilities of a fresh read with partial quorums.</summary>
/// <remarks>
/// Without propagation, a version stays on its W replicas. With it, every other replica has the version at read time
/// with the same probability. The model ignores that older versions had longer to propagate, so for k above 1 the
/// result is a lower bound.
/// </remarks>
/// <param name="System">N, W and R.</param>
/// <param name="Versions">k, the number of recent versions that count as fresh.</param>
/// <param name="Spreading">How versions propagate, or null if they don't.</param>
/// <param name="ReadMs">t, the time from the acknowledgment to the read, in milliseconds.</param>
/// <param name="Target">The share of reads, from 0 to 1, that should return one of the k newest.</param>
public sealed record PbsModel(
    QuorumSystem System, int Versions, QuorumPropagation? Spreading, int ReadMs, double Target)
{
    private const int MaxDigits = 9;
    private const double RoundingTolerance = 1e-12;

    /// <summary>The chance that one other replica has the version by the time of the read.</summary>
    public double Reached => Spreading?.ReachedBy(ReadMs) ?? 0;

    /// <summary>Whether some read can miss the newest version, however rarely.</summary>
    public bool CanMiss => System.Overlap.Value == 0 && (Spreading is null || Spreading.MeanDelayMs > 0);

    /// <summary>Whether the target share of reads returns one of the k newest versions.</summary>
    public bool MeetsTarget => !CanMiss || (Target < 1 && ChanceAt(ReadMs, Versions) >= Target - RoundingTolerance);

    public static PbsModel Of(Settings settings)
    {
        var system = new QuorumSystem(
            settings.Whole(PbsScenario.Replicas), settings.Whole(PbsScenario.WriteQuorum),
            settings.Whole(PbsScenario.ReadQuorum));
        QuorumPropagation? spreading = null;
        if (settings.IsOn(PbsScenario.Spreads))
        {
            spreading = new QuorumPropagation(system, settings.Whole(PbsScenario.Delay));
        }

        return new(
            system,
            settings.Whole(PbsScenario.Versions),
            spreading,
            settings.Whole(PbsScenario.ReadDelay),
            (double)(settings.Number(PbsScenario.Target) / 100));
    }

    /// <summary>Returns the probability of reading one of the given number of newest versions.</summary>
    internal Explained<FactValue> GetFreshChance(int versions)
    {
        if (Spreading is null)
        {
            var (exact, derivation) = QuorumStaleness.WithinVersions(System, versions);
            return new(new FractionValue(exact), derivation);
        }

        var (miss, steps) = Spreading.Miss(ReadMs);
        var freshChance = ChanceAt(ReadMs, versions);
        var explanation = versions == 1
            ? "All other reads see the version."
            : $"All but the reads that miss {versions} versions.";
        var formula = $"1 - {Figure.Format(miss, 6)}^{versions} = {FormatChance(freshChance)}";
        return new(new DecimalValue(freshChance, 6), [.. steps, new(explanation, formula)]);
    }

    /// <summary>Returns the probability of reading one of the newest versions after a given delay.</summary>
    public double ChanceAt(double readMs, int versions) => Spreading is null
        ? QuorumStaleness.WithinVersions(System, versions).Value.ToDouble()
        : 1 - Math.Pow(Spreading.Miss(readMs).Value, versions);

    /// <summary>Formats a probability as a percentage, showing 100% only if no read can be stale.</summary>
    internal string FormatChance(double chance)
    {
        if (!CanMiss)
        {
            return ProseNumber.Percent(chance, 2);
        }

        for (var digits = 2; digits <= MaxDigits; digits++)
        {
            var text = ProseNumber.Percent(chance, digits);
            if (text != "100%")
            {
                return text;
            }
        }

        return "over 99.9999999%";
    }

    internal Estimate Sample(int versions, int trials, Xoshiro256 random) => new(() =>
    {
        if (Spreading is null)
        {
            return QuorumStaleness.SampleWithinVersions(System, versions, trials, random);
        }

        var misses = Spreading.SampleMiss(ReadMs, versions, trials, random);
        return new Estimate(misses.Trials - misses.Hits, misses.Trials);
    });
}
