namespace Interview.Data.Problems;

/// <summary>A user's report of a problem with an item.</summary>
/// <param name="Item">The kind of the item and its id, such as <c>question/replication/quorum-overlap</c>.</param>
/// <param name="Text">The reporter's description.</param>
/// <param name="At">When it was sent.</param>
public sealed record ProblemReport(Guid Id, string Item, ProblemKind Kind, string Text, DateTimeOffset At);

/// <summary>The outcome of submitting a problem report.</summary>
public enum ProblemOutcome
{
    /// <summary>The report was saved for curators.</summary>
    Saved,

    /// <summary>The text is empty or too long.</summary>
    BadText,

    /// <summary>The item already has the maximum number of open reports.</summary>
    TooMany,
}
