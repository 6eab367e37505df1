using System.ComponentModel.DataAnnotations.Schema;
using Interview.Data.Partners;
using Interview.Mocks.Sessions;
using Interview.Practice.Partners;

namespace Interview.Data.Model;

/// <summary>One of the two participants in a match.</summary>
internal sealed class MatchSeatRow
{
    public required Guid MatchId { get; init; }

    public required Guid UserId { get; init; }

    public MatchRow Match { get; init; } = null!;

    public required InterviewLevel Level { get; init; }

    /// <summary>
    /// Whether the user was looking for a partner, and so resumes looking if the match falls through.
    /// </summary>
    public required bool WasLooking { get; init; }

    /// <summary>Whether the user is the interviewer in the first session.</summary>
    public bool AsksFirst { get; set; }

    /// <summary>The user's design problem, or null until both accept or if the user only interviews.</summary>
    public string? Mock { get; set; }

    /// <summary>The mock interview in which the user is the candidate, or null until the room is opened.</summary>
    [Column("round_id")]
    public Guid? SessionId { get; set; }

    public bool HasAgreed { get; set; }

    /// <summary>When to ask the user to confirm ("Still good?"), or null if confirmed or not needed.</summary>
    public DateTimeOffset? RemindAt { get; set; }

    public bool IsReminded { get; set; }

    /// <summary>Whether the match is canceled unless the user confirms.</summary>
    public bool MustConfirm { get; set; }

    /// <summary>The user's status message to their partner, if any.</summary>
    public PartnerNote? Note { get; set; }

    /// <summary>The user's pending email notification, if any.</summary>
    public MatchEmailKind? News { get; set; }

    public DateTimeOffset? ArrivedAt { get; set; }

    /// <summary>The time of the last presence heartbeat from the user's page.</summary>
    public DateTimeOffset? SeenAt { get; set; }

    /// <summary>Whether this user declined, canceled, or left the match.</summary>
    public bool HasEnded { get; set; }

    /// <summary>Whether the match was canceled and the user hasn't opened its page since.</summary>
    public bool IsUnaware { get; set; }

    /// <summary>Whether the user left after their own session began but before interviewing their partner.</summary>
    public bool OwesInterview { get; set; }

    /// <summary>Whether the user honored the match, or null if it doesn't count toward attendance.</summary>
    public bool? IsKept { get; set; }

    /// <summary>The user's stated reason for missing the match, if any.</summary>
    public NoShowReason? Excuse { get; set; }

    public bool IsNeverAgain { get; set; }

    public bool HasSentFeedback { get; set; }

    /// <summary>The <see cref="PartnerFeedback"/> that the user received, as JSON.</summary>
    public string? Feedback { get; set; }

    /// <summary>The deadline for revealing the feedback, or null once it's revealed.</summary>
    public DateTimeOffset? FeedbackDueAt { get; set; }

    public DateTimeOffset? FeedbackShownAt { get; set; }

    /// <summary>The reason the user reported their partner, if they did.</summary>
    public ReportReason? Report { get; set; }

    public string? ReportText { get; set; }

    /// <summary>Whether the report is still unread by the operators.</summary>
    public bool IsReportUnread { get; set; }

    /// <summary>The partner; null if they've deleted their account.</summary>
    public MatchSeatRow? Other => Match.Seats.Find(seat => seat.UserId != UserId);

    /// <summary>Whether the user was present at or after the start time. Earlier visits don't count.</summary>
    public bool HasCome => SeenAt >= Match.StartsAt;

    /// <summary>
    /// Whether the user may be unaware of the match: it was booked on short notice and never confirmed.
    /// </summary>
    public bool MayNotKnow => RemindAt > Match.StartsAt - Deadlines.ToCancel;

    /// <summary>Whether the user is the interviewer in any session.</summary>
    public bool Asks => AsksFirst || Match.Sessions == 2;

    /// <summary>Whether the user is the candidate in any session.</summary>
    public bool Answers => !AsksFirst || Match.Sessions == 2;
}
