namespace Interview.Data.Model;

/// <summary>A site-wide announcement from the operators. Only the latest applies.</summary>
internal sealed class AnnouncementRow
{
    public required Guid Id { get; init; }

    public required string Text { get; init; }

    public required DateTimeOffset EndsAt { get; init; }
}
