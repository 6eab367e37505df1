using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Quorums;

/// <summary>
/// Models how stale reads become less likely as an acknowledged write propagates to the remaining replicas.
/// </summary>
/// <remarks>
/// The expanding quorums of P. Bailis et al., VLDB 2012, section 3.4, with a simple delay model: each replica outside
/// the write quorum receives the write after an independent, exponentially distributed delay.
/// </remarks>
/// <param name="System">The replica count (N) and the write and read quorum sizes (W and R).</param>
/// <param name="MeanDelayMs">The mean propagation delay (m), in milliseconds; 0 for immediate.</param>
public sealed record QuorumPropagation(QuorumSystem System, double MeanDelayMs)
{
    /// <summary>The maximum delay or time in milliseconds: about 11 days.</summary>
    internal const double MaxMs = 1e9;

    private const int MaxExplainedTerms = 3;

    /// <summary>The mean propagation delay to a replica (m), in milliseconds; from 0 to 10^9.</summary>
    public double MeanDelayMs { get; } = Required.Within(MeanDelayMs, 0, MaxMs, nameof(MeanDelayMs));

    /// <summary>
    /// Returns the probability that a given replica outside the write quorum has the write by the time of a read.
    /// </summary>
    /// <param name="readMs">The milliseconds from the acknowledgment to the read (t); from 0 to 10^9.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="readMs"/> is outside its range.</exception>
    internal double ReachedBy(double readMs)
    {
        Required.Within(readMs, 0, MaxMs);
        return MeanDelayMs == 0 ? 1 : 1 - Math.Exp(-readMs / MeanDelayMs);
    }

    /// <summary>Returns the probability that a read misses a write, a given time after its acknowledgment.</summary>
    /// <param name="readMs">The milliseconds from the acknowledgment to the read (t); from 0 to 10^9.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="readMs"/> is outside its range.</exception>
    internal Explained<double> Miss(double readMs)
    {
        var reached = ReachedBy(readMs);
        var others = System.Replicas - System.WriteQuorum;
        var terms = Enumerable.Range(0, others + 1).Select(j => Term(others, j, reached)).ToArray();
        var miss = Math.Clamp(terms.Sum(), 0, 1);
        return new(miss,
        [
            new(
                "The chance that a replica that didn't acknowledge the write has received it by now.",
                FormatReached(readMs, reached)),
            .. ExplainFirstTerms(others, reached),
            new(
                "The sum over all numbers of replicas reached.",
                $"{string.Join(" + ", terms.Select(term => Figure.Format(term, 6)))} = {Figure.Format(miss, 6)}"),
        ]);
    }

    /// <summary>Estimates by simulation the probability that a read misses an acknowledged write.</summary>
    /// <param name="readMs">The milliseconds from the acknowledgment to the read (t); from 0 to 10^9.</param>
    /// <param name="trials">The number of trials; at least 1.</param>
    internal Estimate SampleMiss(double readMs, int trials, Xoshiro256 random) => SampleMiss(readMs, 1, trials, random);

    /// <summary>
    /// Estimates by simulation the probability that a read misses all of several versions, each of which has propagated
    /// for the same time.
    /// </summary>
    /// <param name="readMs">The milliseconds from the acknowledgment to the read (t); from 0 to 10^9.</param>
    /// <param name="versions">How many versions; from 1 to 100.</param>
    /// <param name="trials">The number of trials; at least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    internal Estimate SampleMiss(double readMs, int versions, int trials, Xoshiro256 random)
    {
        Required.Within(versions, 1, QuorumStaleness.MaxVersions);
        var reached = ReachedBy(readMs);
        var draw = new SetDraw(System.Replicas, random);
        return Draw.Share(trials, () => MissesAll(versions, draw, reached));
    }

    private bool MissesAll(int versions, SetDraw draw, double reached)
    {
        for (var version = 0; version < versions; version++)
        {
            draw.Mark(System.WriteQuorum);
            draw.Spread(reached);
            if (draw.MeetsMarked(System.ReadQuorum))
            {
                return false;
            }
        }

        return true;
    }

    private string FormatReached(double readMs, double reached)
    {
        if (MeanDelayMs == 0)
        {
            return "immediately: 1";
        }

        return $"1 - exp(-{Figure.Format(readMs, 3)} / {Figure.Format(MeanDelayMs, 3)}) = {Figure.Format(reached, 6)}";
    }

    private ImmutableArray<FormulaStep> ExplainFirstTerms(int others, double reached) =>
    [
        .. Enumerable.Range(0, others + 1).Take(MaxExplainedTerms).Select(j => new FormulaStep(
            $"{j} of {ProseNumber.Count(others, "other replica")} {(j == 1 ? "has" : "have")} it, and the read "
            + "asks only replicas without it.",
            $"C({others}, {j}) * {Figure.Format(reached, 6)}^{j} * {Figure.Format(1 - reached, 6)}^{others - j} "
            + $"* C({others - j}, {System.ReadQuorum}) / C({System.Replicas}, {System.ReadQuorum}) "
            + $"= {Figure.Format(Term(others, j, reached), 6)}")),
    ];

    /// <summary>Returns the probability that exactly j other replicas have the write, and the read misses it.</summary>
    private double Term(int others, int j, double reached)
    {
        var missing = Combinations.Count(others - j, System.ReadQuorum);
        if (missing.IsZero)
        {
            return 0;
        }

        return Binomial.Exactly(others, j, reached)
            * Fraction.Of(missing, Combinations.Count(System.Replicas, System.ReadQuorum)).ToDouble();
    }
}
