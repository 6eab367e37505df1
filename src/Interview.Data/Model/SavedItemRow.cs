using System.ComponentModel.DataAnnotations.Schema;

namespace Interview.Data.Model;

/// <summary>A learner's bookmark, read mark, and note for an item. The row is deleted when all are empty.</summary>
[Table("kept_items")]
internal sealed class SavedItemRow
{
    public required Guid UserId { get; init; }

    /// <summary>The kind of the item and its id, such as <c>question/replication/quorum-overlap</c>.</summary>
    public required string Item { get; init; }

    public bool IsBookmarked { get; init; }

    public bool IsRead { get; init; }

    public string? Note { get; init; }

    public required DateTimeOffset ChangedAt { get; init; }
}
