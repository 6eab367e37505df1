using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;

namespace Interview.Data.Hiring.Grading;

/// <summary>The answers to one question that a member has graded or can grade.</summary>
/// <param name="ContentHash">The hash of the question text that candidates saw.</param>
/// <param name="Answers">The member's graded answers, then the ungraded ones, each in a stable random order.</param>
public sealed record GradingBatch(string ContentHash, ImmutableArray<BlindAnswer> Answers)
{
    /// <summary>The number of answers awaiting the member's grade.</summary>
    public int Waiting => Answers.Count(answer => answer.Own is null);
}

/// <summary>An answer for blind grading, without the candidate's name, the score, or others' grades.</summary>
/// <param name="Attempt">The attempt's ID. No page reveals which candidate it belongs to.</param>
/// <param name="Item">The question and the answer.</param>
/// <param name="Own">The member's own grade, if any.</param>
public sealed record BlindAnswer(Guid Attempt, AttemptItem Item, RubricGrade? Own);

/// <summary>An assessment with answers awaiting a member's grades.</summary>
/// <param name="Answers">The number of answers awaiting the member's grade.</param>
public sealed record PendingGrades(Guid Assessment, string Title, int Answers);
