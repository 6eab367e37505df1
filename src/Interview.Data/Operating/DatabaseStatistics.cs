namespace Interview.Data.Operating;

/// <summary>Database size and recent activity statistics.</summary>
public sealed record DatabaseStatistics
{
    /// <summary>The size of the database. With SQLite, it includes the write-ahead log.</summary>
    public required long Bytes { get; init; }

    /// <summary>The number of applied migrations.</summary>
    public required int Migrations { get; init; }

    /// <summary>The latest migration.</summary>
    public required string LastMigration { get; init; }

    /// <summary>When the last backup was created and verified, or null if unknown.</summary>
    public required DateTimeOffset? LastBackup { get; init; }

    /// <summary>The number of learners with an account.</summary>
    public required int Accounts { get; init; }

    /// <summary>The number of learners without an account.</summary>
    public required int Visitors { get; init; }

    /// <summary>The number of answers in the last hour.</summary>
    public required int AnswersOfHour { get; init; }

    /// <summary>The number of answers in the last 24 hours.</summary>
    public required int AnswersOfDay { get; init; }

    /// <summary>The number of unfinished quiz runs started in the last 24 hours.</summary>
    public required int RunningSessions { get; init; }

    /// <summary>The number of emails that the mail server hasn't accepted yet.</summary>
    public required int WaitingEmails { get; init; }

    /// <summary>The number of failed webhook deliveries that are being retried.</summary>
    public required int LateDeliveries { get; init; }

    /// <summary>The number of webhook deliveries abandoned after the final attempt.</summary>
    public required int LostDeliveries { get; init; }
}
