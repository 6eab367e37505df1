using System.Collections.Immutable;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;

namespace Interview.Data.Hiring.Assessing;

/// <summary>The stored data of a finished attempt, excluding its answers.</summary>
/// <param name="Deadline">The end of its time limit.</param>
/// <param name="Candidate">The candidate, or null if deleted.</param>
/// <param name="Took">How long it took.</param>
/// <param name="RanOutOfTime">Whether the attempt ended because time ran out.</param>
/// <param name="Reviews">Each reviewer's grades; empty for a reviewer who has only read the answers.</param>
internal sealed record AttemptMetadata(
    Guid Session,
    DateTimeOffset? Deadline,
    CandidateRow? Candidate,
    TimeSpan Took,
    bool RanOutOfTime,
    ImmutableArray<(Guid Reviewer, ImmutableArray<RubricGrade> Grades)> Reviews);
