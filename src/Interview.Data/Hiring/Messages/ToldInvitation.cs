using Interview.Data.Model;

namespace Interview.Data.Hiring.Messages;

/// <summary>The invitation of a candidate who hasn't started.</summary>
/// <param name="Current">Its terms.</param>
/// <param name="Known">The terms that the candidate knows. They differ while an email about a change is queued.</param>
internal sealed record ToldInvitation(CandidateRow Row, InvitationFacts Current, InvitationFacts Known);
