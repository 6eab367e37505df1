using System.Collections.Immutable;
using Interview.Data.Teams.Items;

namespace Interview.Data.Teams.Sets;

/// <summary>How far a second person is with the draft of a question set.</summary>
/// <param name="IsInReview">Whether the draft waits for approval.</param>
/// <param name="CanApprove">Whether the reader can approve it: they may, and they didn't write it.</param>
/// <param name="ContentHash">Which text of the draft it is.</param>
/// <param name="Events">What happened to the set, in order.</param>
public sealed record SetReview(
    bool IsInReview, bool CanApprove, string ContentHash, ImmutableArray<ItemEvent> Events);
