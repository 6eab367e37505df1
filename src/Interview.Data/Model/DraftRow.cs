namespace Interview.Data.Model;

/// <summary>A user's unsubmitted form input.</summary>
internal sealed class DraftRow
{
    public required Guid UserId { get; init; }

    /// <summary>The form's name, usually its URL.</summary>
    public required string Name { get; init; }

    /// <summary>
    /// The text, or empty once submitted. The row is kept so that a stale page still gets a conflict.
    /// </summary>
    public required string Text { get; init; }

    /// <summary>The version number, incremented on each write.</summary>
    public required int Number { get; init; }

    public required DateTimeOffset ChangedAt { get; init; }
}
