using System.Collections.Immutable;
using Interview.Data.Hiring.Sets;
using Interview.Practice.Hiring;
using Interview.Practice.Statistics;

namespace Interview.Data.Hiring.PassingScores;

/// <summary>An assessment's maximum score, margin of error, and passing score.</summary>
/// <param name="Highest">The maximum possible points.</param>
/// <param name="Margin">The margin of error, in points.</param>
/// <param name="MinDifference">The smallest score difference that reliably distinguishes two candidates.</param>
/// <param name="People">The number of attempts that the statistics are based on.</param>
/// <param name="Questions">The number of questions that the statistics are based on.</param>
public sealed record ScoreScale(double Highest, double Margin, double MinDifference, int People, int Questions)
{
    /// <summary>The minimum number of members whose estimates are needed for a passing score.</summary>
    public const int MinJudges = CutScore.MinJudges;

    /// <summary>The minimum number of attempts needed to report reliability.</summary>
    internal const int MinForReliability = Precision.MinCountForReliability;

    /// <summary>
    /// The fraction of score variance due to skill, or null if there are too few scores or all are equal.
    /// </summary>
    public double? Reliability { get; init; }

    /// <summary>The passing score; null until it's typed or enough colleagues have estimated.</summary>
    public double? PassingScore { get; init; }

    /// <summary>Whether the passing score was typed rather than estimated.</summary>
    public bool IsTyped { get; init; }

    /// <summary>The passing score implied by each member's estimates, lowest first.</summary>
    public ImmutableArray<double> EstimatedScores { get; init; } = [];

    /// <summary>The number of members who have estimated every question.</summary>
    public int Judges { get; init; }

    /// <summary>Whether any member estimated after candidates' scores were available.</summary>
    public bool FollowsScores { get; init; }

    internal static ScoreScale Of(ImmutableArray<SetSlot> slots, CohortScores scores, StoredEstimates estimates)
    {
        var test = scores.Test;
        var precision = scores.Precision;
        var done = estimates.ListComplete(slots);
        return new ScoreScale(
            scores.MaxPoints, precision.Margin, precision.MinDifference, test.Count, slots.Length)
        {
            Reliability = GetReliability(test),
            PassingScore = precision.CutScore?.Points,
            EstimatedScores = [.. precision.CutScore?.EstimatedScores.Order() ?? Enumerable.Empty<double>()],
            IsTyped = scores.TypedPassingScore is not null,
            Judges = done.Count,
            FollowsScores = done.Exists(judge => judge.FollowsScores),
        };
    }

    private static double? GetReliability(Reliability test)
    {
        if (test.Count < MinForReliability || test.InternalConsistency is not { } percent)
        {
            return null;
        }

        return Math.Max(0, percent / 100);
    }
}
