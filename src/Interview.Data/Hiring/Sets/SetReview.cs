using System.Collections.Immutable;
using Interview.Data.Hiring.TeamQuestions;

namespace Interview.Data.Hiring.Sets;

/// <summary>The approval status of a question set's draft.</summary>
/// <param name="IsInReview">Whether the draft waits for approval.</param>
/// <param name="CanApprove">Whether the current user has the right to approve the draft and isn't its author.</param>
/// <param name="ContentHash">The hash that identifies the draft's version.</param>
/// <param name="Events">The set's history, oldest first.</param>
public sealed record SetReview(
    bool IsInReview, bool CanApprove, string ContentHash, ImmutableArray<TeamQuestionEvent> Events);
