namespace Interview.Data.Operating;

/// <summary>The site-wide state that every node caches in memory.</summary>
public sealed record SiteState
{
    /// <summary>
    /// A conservative estimate of how far this node's clock is ahead of the database's; negative if behind.
    /// </summary>
    public required TimeSpan ClockAhead { get; init; }

    /// <summary>The nodes, by name.</summary>
    public required IReadOnlyList<NodeReport> Nodes { get; init; }

    /// <summary>The latest announcement, which may have ended; or null.</summary>
    public required Announcement? Announcement { get; init; }

    /// <summary>The number of emails that failed to send and are being retried.</summary>
    public required int DelayedEmails { get; init; }

    /// <summary>The number of webhook deliveries still pending five minutes or more after their event.</summary>
    public required int LateWebhooks { get; init; }

    /// <summary>When the last backup was created and verified, or null if unknown.</summary>
    public required DateTimeOffset? LastBackup { get; init; }

    /// <summary>When a backup was last restored, or null.</summary>
    public DateTimeOffset? LastRestore { get; init; }

    /// <summary>When the database was created, or null if it was already in use before data format 6.</summary>
    public DateTimeOffset? CreatedAt { get; init; }

    /// <summary>How many connections PostgreSQL accepts from ordinary roles; null for SQLite.</summary>
    public int? ConnectionLimit { get; init; }
}
