using Interview.Data.Emails;
using Interview.Mocks.Sessions;

namespace Interview.Data.Partners;

/// <summary>The data for an email notification about a match.</summary>
/// <param name="Email">The recipient's confirmed email address.</param>
/// <param name="TimeZone">The recipient's time zone.</param>
/// <param name="News">The kind of notification.</param>
public sealed record MatchNotification(
    Guid User, string Email, string TimeZone, MatchEmailKind News, MatchSummary Match) : EmailContent
{
    /// <summary>The partner's level.</summary>
    public InterviewLevel PartnerLevel { get; init; }

    /// <summary>Whether the match is canceled unless the recipient confirms.</summary>
    public bool MustConfirm { get; init; }
}
