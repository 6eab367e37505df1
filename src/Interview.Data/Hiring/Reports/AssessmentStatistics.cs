using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;

namespace Interview.Data.Hiring.Reports;

/// <summary>Statistics over an assessment's attempts, including those of deleted candidates.</summary>
/// <param name="Items">The per-question statistics, with the questions that need attention first.</param>
public sealed record AssessmentStatistics(ImmutableArray<ItemReport> Items)
{
    internal static AssessmentStatistics Compute(IEnumerable<GradedAttempt> attempts)
    {
        var items = AnswerColumns.GroupByQuestion(attempts)
            .Select(ItemReport.Compute)
            .OrderByDescending(item => item.CommonMistake is not null)
            .ThenBy(item => item.Statistics.Discrimination?.Index ?? double.PositiveInfinity)
            .ThenBy(item => item.Question.Id, StringComparer.Ordinal);
        return new AssessmentStatistics([.. items]);
    }
}
