using Interview.Data.Deletions;

namespace Interview.Data.Model;

/// <summary>An entry in the deletion log. It identifies what was deleted, and holds none of its content.</summary>
internal sealed record DeletionRow
{
    public required Guid Id { get; init; }

    public required DateTimeOffset At { get; init; }

    public required DeletionKind Kind { get; init; }

    /// <summary>The ID of the deleted row, or of its owner if it has no ID of its own.</summary>
    public required Guid Subject { get; init; }

    /// <summary>The rest of the key of a row that has no ID of its own.</summary>
    public string? Item { get; init; }
}
