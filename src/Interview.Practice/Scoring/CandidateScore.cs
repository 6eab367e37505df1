using System.Runtime.InteropServices;
using Interview.Practice.Hiring;

namespace Interview.Practice.Scoring;

/// <summary>A candidate's total in a hiring test or a live interview.</summary>
/// <param name="Points">The points earned on graded answers.</param>
/// <param name="MaxPoints">The points that those answers could have earned.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct CandidateScore(double Points, double MaxPoints)
{
    /// <summary>Shares that are equal to this many decimal places tie in a ranking.</summary>
    private const int RankingDigits = 9;

    /// <summary>The fraction of the points, from 0 to 1. It's 0 if nothing is graded.</summary>
    public double Share => MaxPoints > 0 ? Math.Min(1, Points / MaxPoints) : 0;

    public double RankingShare => Math.Round(Share, RankingDigits);

    /// <summary>Adds up answers. One without a score isn't graded yet, and is left out.</summary>
    public static CandidateScore Sum(IEnumerable<(double? Score, double MaxPoints)> answers)
    {
        var total = default(CandidateScore);
        foreach (var (score, maxPoints) in answers)
        {
            if (score is not null)
            {
                total = new CandidateScore(total.Points + (score.Value * maxPoints), total.MaxPoints + maxPoints);
            }
        }

        return total;
    }

    /// <summary>
    /// Raises what a question is worth, so that a candidate who drew an excluded question keeps everyone's maximum.
    /// </summary>
    /// <param name="keptPoints">What all of the candidate's remaining questions are worth.</param>
    /// <param name="excludedPoints">What the excluded questions that they drew were worth.</param>
    public static double Reweight(double points, double keptPoints, double excludedPoints) =>
        keptPoints > 0 ? points * (keptPoints + excludedPoints) / keptPoints : 0;

    /// <summary>Scores a spoken answer by the rubric points that it met. A partial answer earns half.</summary>
    public static double ScoreByRubric(double maxPoints, int met, int rubricLength, bool isPartial)
    {
        var points = maxPoints * met / rubricLength;
        return isPartial ? points / 2 : points;
    }

    /// <summary>Returns the margin of error around the adjusted total, widened to include the earned points.</summary>
    public (double Low, double High) GetLikelyRange(double adjustedTotal, double margin)
    {
        var low = Math.Clamp(adjustedTotal - margin, 0, Points);
        var high = Math.Max(Points, Math.Min(adjustedTotal + margin, MaxPoints));
        return (low, high);
    }

    /// <summary>Returns 1 for a pass, -1 for a fail, 0 if too close to call, or null with no passing score.</summary>
    /// <param name="adjustment">The points added for drawing harder questions than other candidates.</param>
    /// <param name="typedPassingScore">The passing score, if it was typed rather than estimated.</param>
    public int? CompareWithPassingScore(Precision precision, double adjustment, double? typedPassingScore)
    {
        // A typed passing score may be within the margin of zero or of the maximum, so these two ignore the margin.
        var isZeroOrPerfect = Points <= 0 || Points >= MaxPoints;
        if (typedPassingScore is { } typed && isZeroOrPerfect)
        {
            return Math.Round(Points, 2).CompareTo(typed);
        }

        return precision.GetSide(Points + adjustment);
    }
}
