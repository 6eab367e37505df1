namespace Interview.Data.Operating;

/// <summary>What every node keeps in memory about the whole site.</summary>
public sealed record SiteState
{
    /// <summary>How far this node's clock is ahead of the database's, at least; negative if it's behind.</summary>
    public required TimeSpan ClockAhead { get; init; }

    /// <summary>The nodes, by name.</summary>
    public required IReadOnlyList<NodeReport> Nodes { get; init; }

    /// <summary>The latest announcement, which may have ended; or null.</summary>
    public required Announcement? Announcement { get; init; }

    /// <summary>Emails that the mail server didn't take, and that are tried again.</summary>
    public required int DelayedEmails { get; init; }

    /// <summary>Webhook deliveries that are still tried, five minutes or more after their event.</summary>
    public required int LateWebhooks { get; init; }

    /// <summary>When the last backup was made and verified; null where none is known.</summary>
    public required DateTimeOffset? LastBackup { get; init; }

    /// <summary>When a backup was last restored, or null.</summary>
    public DateTimeOffset? LastRestore { get; init; }

    /// <summary>How many connections PostgreSQL accepts from ordinary roles; null for SQLite.</summary>
    public int? ConnectionLimit { get; init; }
}
