namespace Interview.Mocks.Sessions;

/// <summary>A mock interview in a list.</summary>
/// <param name="Mock">The slug of the mock interview in the bank.</param>
/// <param name="Level">The level that the candidate rehearses for.</param>
/// <param name="Minutes">How long it lasts.</param>
/// <param name="Role">The viewer's role.</param>
/// <param name="ScheduledFor">The scheduled start time, if any.</param>
/// <param name="CreatedAt">When it was set up.</param>
/// <param name="IsStarted">Whether its clock was started.</param>
/// <param name="IsEnded">Whether the interview has ended.</param>
public sealed record MockSummary(
    Guid Id,
    string Mock,
    InterviewLevel Level,
    int Minutes,
    MockRole Role,
    DateTimeOffset? ScheduledFor,
    DateTimeOffset CreatedAt,
    bool IsStarted,
    bool IsEnded)
{
    /// <summary>When it ended, or null if it hasn't.</summary>
    public DateTimeOffset? EndedAt { get; init; }

    /// <summary>The text of the mock or exercise when the clock started; null until then.</summary>
    public string? Snapshot { get; init; }

    /// <summary>Whether it's with a friend, and its report is built from its grades, not frozen.</summary>
    public bool IsGradedWithFriend { get; init; }

    /// <summary>Whether its report is stored as plain text.</summary>
    public bool IsFrozen { get; init; }
}
