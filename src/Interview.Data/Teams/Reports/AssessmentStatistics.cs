using System.Collections.Immutable;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Lines;
using Interview.Data.Teams.Sets;
using Interview.Practice.Statistics;
using Interview.Questions.Kinds.Code;

namespace Interview.Data.Teams.Reports;

/// <summary>Statistics over an assessment's attempts, including those of deleted candidates.</summary>
/// <param name="Test">
/// Whole-test statistics, in points. A drawn slot is one column, whichever question filled it. Attempts with code
/// awaiting a reviewer are excluded.
/// </param>
/// <param name="Items">The per-question statistics, with the questions that need attention first.</param>
public sealed record AssessmentStatistics(TestStatistics Test, ImmutableArray<ItemReport> Items)
{
    internal static AssessmentStatistics Compute(ImmutableArray<SetSlot> slots, List<GradedAttempt> attempts)
    {
        var items = attempts
            .SelectMany(attempt => attempt.Items, (attempt, item) => (Paper: attempt, Item: item))
            .GroupBy(asked => asked.Item.ContentHash, StringComparer.Ordinal)
            .Select(answersToQuestion => ItemReport.Compute([.. answersToQuestion]));
        var withAllCodeScored = attempts.FindAll(
            attempt => !attempt.Items.Any(item => item is { Question: CodeQuestion, Score: null }));
        return new AssessmentStatistics(
            CohortScores.ComputeStatistics(slots, withAllCodeScored),
            [
                .. items
                    .OrderByDescending(item => item.CommonMistake is not null)
                    .ThenBy(item => item.Statistics.Discrimination?.Index ?? double.PositiveInfinity)
                    .ThenBy(item => item.Question.Id, StringComparer.Ordinal),
            ]);
    }
}
