using Interview.Mocks.Sessions;

namespace Interview.Data.Partners;

/// <summary>A user's status in the queue for an instant partner match.</summary>
/// <param name="Level">The user's level.</param>
/// <param name="Others">The number of other queued users who are compatible, ignoring level.</param>
/// <param name="Match">The match to join, or null while the user is waiting.</param>
public sealed record PartnerQueueStatus(InterviewLevel Level, int Others, Guid? Match)
{
    /// <summary>The maximum level difference currently allowed for a partner.</summary>
    public int Reach { get; init; }

    /// <summary>Whether the user wants a turn as the candidate.</summary>
    public bool WantsToAnswer { get; init; }
}
