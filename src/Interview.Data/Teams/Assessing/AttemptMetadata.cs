using System.Collections.Immutable;
using Interview.Data.Model;
using Interview.Data.Teams.Reports;

namespace Interview.Data.Teams.Assessing;

/// <summary>The stored data of a finished attempt, excluding its answers.</summary>
/// <param name="Session">The session.</param>
/// <param name="Deadline">The end of its time limit.</param>
/// <param name="Candidate">Who took it; null once they're deleted.</param>
/// <param name="Took">How long it took.</param>
/// <param name="RanOutOfTime">Whether the clock ended it.</param>
/// <param name="Reviews">The marks of each reviewer; none for one who has only read the answers.</param>
internal sealed record AttemptMetadata(
    Guid Session,
    DateTimeOffset? Deadline,
    CandidateRow? Candidate,
    TimeSpan Took,
    bool RanOutOfTime,
    ImmutableArray<(Guid Reviewer, ImmutableArray<ReviewMark> Marks)> Reviews);
