namespace Interview.Data.Problems;

/// <summary>What somebody found wrong with an item.</summary>
/// <param name="Id">Names the report.</param>
/// <param name="Item">The kind of the item and its id, such as <c>question/replication/quorum-overlap</c>.</param>
/// <param name="Kind">What is wrong.</param>
/// <param name="Text">The same in their own words.</param>
/// <param name="At">When it was sent.</param>
public sealed record ProblemReport(Guid Id, string Item, ProblemKind Kind, string Text, DateTimeOffset At);

/// <summary>What became of a report that was sent.</summary>
public enum ProblemOutcome
{
    /// <summary>Curators can read it.</summary>
    Saved,

    /// <summary>It has no text, or too much.</summary>
    BadText,

    /// <summary>The item has as many open reports as anybody would read.</summary>
    TooMany,
}
