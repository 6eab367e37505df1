using Interview.Mocks.Sessions;

namespace Interview.Data.Model;

/// <summary>A past, current, or scheduled mock interview.</summary>
internal sealed class MockSessionRow
{
    public required Guid Id { get; init; }

    /// <summary>The slug of the mock interview in the bank.</summary>
    public required string Mock { get; init; }

    /// <summary>The hash of its snapshot, a <see cref="ContentRow"/>; null until the clock starts.</summary>
    public string? ContentHash { get; init; }

    public required InterviewLevel Level { get; init; }

    public required int Minutes { get; init; }

    /// <summary>The candidate, or null if the seat is open or the user deleted their data.</summary>
    public Guid? CandidateId { get; init; }

    /// <summary>
    /// The interviewer, or null in a solo mock, if the seat is open, or if the user deleted their data.
    /// </summary>
    public Guid? InterviewerId { get; init; }

    /// <summary>The key in the partner's invitation link, or null for a solo interview.</summary>
    public string? InviteKey { get; init; }

    /// <summary>The key in the report's share link, or null if it isn't shared.</summary>
    public string? ShareKey { get; init; }

    public DateTimeOffset? ScheduledFor { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>Whether a hiring team hosted it. No such row is left once the database is upgraded.</summary>
    public bool IsAssessed { get; init; }

    /// <summary>The match that this session belongs to, or null unless the app matched the partners.</summary>
    public Guid? MatchId { get; init; }

    /// <summary>A <c>FrozenReport</c> as JSON, which is shown instead of a report built from the events.</summary>
    public string? FrozenReport { get; init; }

    /// <summary>The sequence number of the latest change to the interview's events or documents.</summary>
    public int LastChange { get; init; }
}
