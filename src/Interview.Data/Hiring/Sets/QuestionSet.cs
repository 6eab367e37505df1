using System.Collections.Immutable;

namespace Interview.Data.Hiring.Sets;

/// <summary>A question set, as its team sees it.</summary>
/// <param name="Draft">The draft of the next version.</param>
/// <param name="ChangedAt">When the draft last changed.</param>
/// <param name="Versions">The published versions, oldest first.</param>
public sealed record QuestionSet(
    Guid Id, string Title, SetDefinition Draft, DateTimeOffset ChangedAt, ImmutableArray<SetVersion> Versions)
{
    /// <summary>Whether the set takes no new candidates.</summary>
    public bool IsArchived { get; init; }
}

/// <summary>A published version of a question set.</summary>
/// <param name="Number">Its number, from 1.</param>
public sealed record SetVersion(int Number, DateTimeOffset PublishedAt);

/// <summary>A question set in a list.</summary>
/// <param name="ChangedAt">When its draft last changed.</param>
/// <param name="Version">The number of its newest version; null where none is published.</param>
public sealed record SetSummary(Guid Id, string Title, DateTimeOffset ChangedAt, int? Version, bool IsArchived);
