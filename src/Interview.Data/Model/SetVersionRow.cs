namespace Interview.Data.Model;

/// <summary>A published version of a question set; it never changes.</summary>
internal sealed class SetVersionRow
{
    public required Guid SetId { get; init; }

    /// <summary>The one-based version number.</summary>
    public required int Number { get; init; }

    /// <summary>The set's contents, including each question's content hash, as JSON.</summary>
    public required string Frozen { get; init; }

    public required DateTimeOffset PublishedAt { get; init; }
}
