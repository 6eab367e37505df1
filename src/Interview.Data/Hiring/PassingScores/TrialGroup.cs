using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Practice.Hiring;
using Interview.Practice.Statistics;

namespace Interview.Data.Hiring.PassingScores;

/// <summary>The anonymous results of colleagues who tried out an assessment.</summary>
/// <param name="Finished">The number of colleagues who have finished.</param>
/// <param name="Points">The scores, lowest first; empty until enough colleagues have a score.</param>
/// <param name="MedianTime">The median time taken, or null until enough colleagues have finished.</param>
/// <param name="Reaching">
/// The number of passing scores, or null if the scores or the passing score are unavailable.
/// </param>
public sealed record TrialGroup(int Finished, ImmutableArray<double> Points, TimeSpan? MedianTime, int? Reaching)
{
    /// <summary>The minimum number of colleagues needed to show results.</summary>
    public const int MinSize = TrialRule.MinColleagues;

    /// <summary>Whether so few colleagues passed that the passing score or the questions may be wrong.</summary>
    public bool CastsDoubt => Reaching is { } reaching && TrialRule.IsPassRateLow(reaching, Points.Length);

    internal static TrialGroup Of(List<GradedAttempt> attempts, double? passingScore)
    {
        var trials = attempts.FindAll(attempt => attempt.IsTrial);
        var points = trials.Where(attempt => attempt.IsScored).Select(attempt => attempt.Points).Order().ToList();
        var seconds = new Sample([.. trials.Select(attempt => attempt.Metadata.Took.TotalSeconds)]);
        TimeSpan? medianTime = trials.Count >= MinSize ? TimeSpan.FromSeconds(seconds.Median!.Value) : null;
        if (points.Count < MinSize)
        {
            return new TrialGroup(trials.Count, Points: [], medianTime, Reaching: null);
        }

        int? passing = passingScore is null ? null : points.Count(score => score >= passingScore);
        return new TrialGroup(trials.Count, [.. points], medianTime, passing);
    }
}
