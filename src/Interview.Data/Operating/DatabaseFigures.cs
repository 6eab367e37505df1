namespace Interview.Data.Operating;

/// <summary>What a database holds, and what has become of it lately.</summary>
public sealed record DatabaseFigures
{
    /// <summary>How much room it takes, without what still lies in logs beside it.</summary>
    public required long Bytes { get; init; }

    /// <summary>How many migrations it has.</summary>
    public required int Migrations { get; init; }

    /// <summary>The latest migration.</summary>
    public required string LastMigration { get; init; }

    /// <summary>When the last backup was made and verified; null where none is known.</summary>
    public required DateTimeOffset? LastBackup { get; init; }

    /// <summary>Learners with an account.</summary>
    public required int Accounts { get; init; }

    /// <summary>Learners without one.</summary>
    public required int Visitors { get; init; }

    /// <summary>Answers of the last hour.</summary>
    public required int AnswersOfHour { get; init; }

    /// <summary>Answers of the last 24 hours.</summary>
    public required int AnswersOfDay { get; init; }

    /// <summary>Quiz runs that were started in the last 24 hours and have not ended.</summary>
    public required int RunningSessions { get; init; }

    /// <summary>Emails that the mail server has not taken yet.</summary>
    public required int WaitingEmails { get; init; }

    /// <summary>Webhook deliveries that failed and are tried again.</summary>
    public required int LateDeliveries { get; init; }

    /// <summary>Webhook deliveries that were given up after the last try.</summary>
    public required int LostDeliveries { get; init; }
}
