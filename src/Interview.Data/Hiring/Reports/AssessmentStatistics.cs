using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Practice.Statistics;

namespace Interview.Data.Hiring.Reports;

/// <summary>Statistics over an assessment's attempts, including those of deleted candidates.</summary>
/// <param name="Items">The per-question statistics, with the questions that need attention first.</param>
public sealed record AssessmentStatistics(ImmutableArray<ItemReport> Items)
{
    internal static AssessmentStatistics Compute(IEnumerable<GradedAttempt> attempts)
    {
        var questions = AnswerColumns.GroupByQuestion(attempts).ToList();
        var flags = new ItemFlags(questions.Count);
        var items = questions
            .Select(answers => ItemReport.Compute(answers, flags))
            .OrderByDescending(item => item.CommonMistake is not null)
            .ThenBy(item => item.Statistics.Discrimination?.Index ?? double.PositiveInfinity)
            .ThenBy(item => item.Question.Id, StringComparer.Ordinal);
        return new AssessmentStatistics([.. items]);
    }
}
