using System.Collections.Immutable;
using Interview.Data.Teams.Assessing;

namespace Interview.Data.Teams.Reports;

/// <summary>
/// A candidate's assessment answers, and the ones chosen for discussion at the start of an interview.
/// </summary>
/// <param name="Answers">All of the candidate's answers, in order.</param>
/// <param name="Chosen">The answers to discuss: the team's selection, or else the suggested ones.</param>
public sealed record OpenerList(ImmutableArray<AttemptItem> Answers, ImmutableArray<AttemptItem> Chosen);

/// <summary>The candidate's answers to discuss first, as shown to the interviewer in the interview room.</summary>
/// <param name="Organization">The hosting team.</param>
/// <param name="Candidate">The candidate's id.</param>
/// <param name="Chosen">The selected answers, plus any that were graded before the selection changed.</param>
/// <param name="Marks">The interviewer's grades, keyed by answer position.</param>
public sealed record RoomOpeners(
    Guid Organization, Guid Candidate, ImmutableArray<AttemptItem> Chosen, ImmutableDictionary<int, OpenerGrade> Marks);
