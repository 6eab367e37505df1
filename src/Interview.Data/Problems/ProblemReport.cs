namespace Interview.Data.Problems;

/// <summary>A user's report of a problem with an item.</summary>
/// <param name="Item">The kind of the item and its id, such as <c>question/replication/quorum-overlap</c>.</param>
/// <param name="Text">The reporter's description.</param>
/// <param name="At">When it was sent.</param>
public sealed record ProblemReport(Guid Id, string Item, ProblemKind Kind, string Text, DateTimeOffset At);
