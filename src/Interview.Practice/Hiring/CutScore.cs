using System.Collections.Immutable;
using Interview.Practice.Statistics;

namespace Interview.Practice.Hiring;

/// <summary>A passing score, based on colleagues' estimates for a minimally qualified candidate.</summary>
/// <remarks>W. H. Angoff, "Scales, norms, and equivalent scores", Educational Measurement, 1971.</remarks>
/// <param name="Points">The mean of the colleagues' passing scores.</param>
/// <param name="Error">The standard error of that mean.</param>
/// <param name="EstimatedScores">The passing score implied by each colleague's estimates.</param>
public sealed record CutScore(double Points, double Error, ImmutableArray<double> EstimatedScores)
{
    /// <summary>The minimum number of colleagues needed to set a passing score.</summary>
    public const int MinJudges = 3;

    /// <summary>The scale of an estimate: the number of correct answers out of this many people.</summary>
    public const int OutOf = 10;

    /// <summary>The difference between estimates that calls for a discussion.</summary>
    private const int FarApart = 3;

    /// <summary>Computes the passing score, or returns null if too few colleagues have estimated.</summary>
    /// <param name="highest">What each question is worth.</param>
    /// <param name="judges">Each colleague's estimate for each question.</param>
    public static CutScore? Compute(IReadOnlyList<double> highest, IEnumerable<IEnumerable<int>> judges)
    {
        double[] passingScores = [.. judges.Select(estimates => GetPassingScore(highest, estimates))];
        var sample = new Sample(passingScores);
        if (passingScores.Length < MinJudges)
        {
            return null;
        }

        var standardError = sample.StandardDeviation!.Value / Math.Sqrt(passingScores.Length);
        return new CutScore(sample.Mean!.Value, standardError, [.. passingScores]);
    }

    /// <summary>Whether colleagues should talk about their estimates for one question.</summary>
    public static bool AreFarApart(IReadOnlyCollection<int> estimates) =>
        estimates.Count > 0 && estimates.Max() - estimates.Min() >= FarApart;

    private static double GetPassingScore(IReadOnlyList<double> maxPoints, IEnumerable<int> estimates) =>
        maxPoints.Zip(estimates, (points, estimate) => points * estimate / OutOf).Sum();
}
