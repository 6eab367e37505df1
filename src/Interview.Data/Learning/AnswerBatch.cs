using System.Collections.Immutable;
using Interview.Practice.Learning;

namespace Interview.Data.Learning;

/// <summary>Answers that follow each other in a learner's log.</summary>
/// <param name="Answers">The answers, oldest first.</param>
/// <param name="Sittings">The current state of their quizzes and exams, and of any that have ended since.</param>
public sealed record AnswerBatch(IReadOnlyList<PastAnswer> Answers, IReadOnlyList<LoggedSitting> Sittings);

/// <summary>The session of a quiz or an exam.</summary>
/// <param name="Quiz">The quiz's slug.</param>
/// <param name="EndedAt">When it ended, or null while it runs.</param>
/// <param name="Questions">The IDs of all of its questions, answered or not.</param>
public sealed record LoggedSitting(
    Guid Id, string Quiz, string Title, bool IsTimed, DateTimeOffset? EndedAt, ImmutableArray<string> Questions)
{
    /// <summary>Whether a page submitted it. One that expired with no page open has ended, too.</summary>
    public bool IsSubmitted { get; init; }
}
