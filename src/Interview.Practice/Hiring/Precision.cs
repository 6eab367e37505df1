using Interview.Practice.Statistics;

namespace Interview.Practice.Hiring;

/// <summary>The measurement error for comparing totals with the passing score and with each other.</summary>
/// <param name="StandardError">The standard error of a total, in points.</param>
/// <param name="CutScore">The passing score, or null if there is none.</param>
public sealed record Precision(double StandardError, CutScore? CutScore)
{
    /// <summary>The minimum number of candidates for computing the standard error from their scores.</summary>
    internal const int MinCountForError = 6;

    /// <summary>The minimum number of candidates for reporting reliability.</summary>
    public const int MinCountForReliability = 10;

    /// <summary>The 90th percentile of the normal distribution: one in ten is farther off on each side.</summary>
    private const double Z = 1.2816;

    /// <summary>Until there are scores, a question's error variance is its points squared over this value.</summary>
    private const double UsualDivisor = 7;

    /// <summary>The margin of error of a total, in points, including the passing score's own error.</summary>
    public double Margin => Z * double.Hypot(StandardError, CutScore?.Error ?? 0);

    /// <summary>The smallest meaningful difference between two candidates' totals.</summary>
    public double MinDifference => Z * Math.Sqrt(2) * StandardError;

    /// <summary>The precision of a test.</summary>
    /// <param name="highest">What each question is worth.</param>
    /// <param name="test">The statistics of the scores so far.</param>
    /// <param name="cutScore">The passing score, or null if there is none.</param>
    public static Precision Compute(IEnumerable<double> highest, Reliability test, CutScore? cutScore)
    {
        if (test.Count >= MinCountForError && test.StandardError is { } measuredError)
        {
            return new Precision(measuredError, cutScore);
        }

        var assumedVariance = highest.Sum(points => points * points) / UsualDivisor;
        return new Precision(Math.Sqrt(assumedVariance), cutScore);
    }

    /// <summary>Returns 1 for a pass, -1 for a fail, 0 if too close to call, or null with no passing score.</summary>
    internal int? GetSide(double total)
    {
        if (CutScore is null)
        {
            return null;
        }

        if (total >= CutScore.Points + Margin)
        {
            return 1;
        }

        return total <= CutScore.Points - Margin ? -1 : 0;
    }
}
