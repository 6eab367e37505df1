using System.Collections.Immutable;
using Interview.Mocks.Rounds;

namespace Interview.Data.Teams.Reports;

/// <summary>A live interview, as shown in a candidate's report.</summary>
/// <param name="Candidate">The candidate's id.</param>
/// <param name="Session">The interview, with the interviewer's grades but not their private notes.</param>
/// <param name="By">The interviewer's email address, or null if the account was deleted.</param>
/// <param name="IsOwn">Whether the current user is the interviewer.</param>
/// <param name="Notes">The interviewer's notes for the report; may be empty.</param>
public sealed record CandidateMock(
    Guid Candidate, MockSession Session, string? By, bool IsOwn, string Notes)
{
    /// <summary>Grades for the follow-up questions on the candidate's own answers, keyed by answer position.</summary>
    public ImmutableDictionary<int, OpenerGrade> OpenerMarks { get; init; } = [];
}
