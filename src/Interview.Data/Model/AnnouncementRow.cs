namespace Interview.Data.Model;

/// <summary>What operators tell everyone. The latest one counts.</summary>
internal sealed class AnnouncementRow
{
    public required Guid Id { get; init; }

    public required string Text { get; init; }

    public required DateTimeOffset EndsAt { get; init; }
}
