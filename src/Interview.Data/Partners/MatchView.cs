using Interview.Mocks.Sessions;

namespace Interview.Data.Partners;

/// <summary>One participant's view of a match. It contains everything they may learn about their partner.</summary>
/// <param name="Kind">How the match originated.</param>
public sealed record MatchView(Guid Id, MatchOrigin Kind, MatchState State, MatchTime Time, PartnerCard Partner)
{
    /// <summary>The user's name, as shown to the partner.</summary>
    public required string OwnName { get; init; }

    /// <summary>The user's level.</summary>
    public InterviewLevel OwnLevel { get; init; }

    /// <summary>Whether the user has accepted the match.</summary>
    public bool HasAgreed { get; init; }

    /// <summary>The deadline for accepting the proposal.</summary>
    public DateTimeOffset AnswerBy { get; init; }

    /// <summary>Alternative times at which both partners are available.</summary>
    public IReadOnlyList<MatchTime> OtherTimes { get; init; } = [];

    /// <summary>Whether the user is the interviewer in the first session.</summary>
    public bool AsksFirst { get; init; }

    /// <summary>
    /// The design problem that the user will pose, or null if they don't interview or until both accept.
    /// </summary>
    public string? AskedMock { get; init; }

    /// <summary>The user's design problem, or null if it's still hidden or they aren't interviewed.</summary>
    public string? OwnMock { get; init; }

    /// <summary>Whether the user is being asked to confirm the match.</summary>
    public bool NeedsConfirming { get; init; }

    /// <summary>Whether the match is canceled unless the user confirms.</summary>
    public bool MustConfirm { get; init; }

    /// <summary>Whether the partner has left a confirmation request unanswered for an hour.</summary>
    public bool IsPartnerSilent { get; init; }

    /// <summary>Whether canceling now counts as a no-show.</summary>
    public bool IsTooLateToCancel { get; init; }

    /// <summary>The user's status message to the partner, if any.</summary>
    public PartnerNote? OwnNote { get; init; }

    /// <summary>The partner's status message to the user, if any.</summary>
    public PartnerNote? PartnerNote { get; init; }

    /// <summary>The room name on the operator's meeting server, or null unless the match is agreed.</summary>
    public string? CallKey { get; init; }

    /// <summary>The meeting link that either partner provided, if any.</summary>
    public string? Link { get; init; }

    /// <summary>Whether the room can be entered.</summary>
    public bool IsOpen { get; init; }

    /// <summary>Whether the user has entered the room.</summary>
    public bool HasArrived { get; init; }

    /// <summary>Whether the partner has been in the room with the user, or at any time since the start.</summary>
    public bool HasPartnerArrived { get; init; }

    /// <summary>Whether the partner currently has the match open.</summary>
    public bool IsPartnerHere { get; init; }

    /// <summary>Whether the partner is over five minutes late.</summary>
    public bool IsPartnerLate { get; init; }

    /// <summary>When the session stops waiting for an absent partner, or null if no one is absent.</summary>
    public DateTimeOffset? TakeoverAt { get; init; }

    /// <summary>The session in which the user is the candidate, or null until it starts.</summary>
    public Guid? OwnSession { get; init; }

    /// <summary>Whether the user's session as the candidate has ended.</summary>
    public bool IsOwnSessionOver { get; init; }

    /// <summary>The finished session that the user conducted and still owes feedback on, if any.</summary>
    public Guid? SessionToRate { get; init; }

    /// <summary>The partner's feedback, or null until it's revealed.</summary>
    public PartnerFeedback? Feedback { get; init; }

    /// <summary>Whether this user declined, canceled, or left the match.</summary>
    public bool HasEnded { get; init; }

    /// <summary>Whether the match was canceled and the user hasn't seen that yet.</summary>
    public bool IsUnaware { get; init; }

    /// <summary>Whether the match counts as a no-show that the user hasn't explained.</summary>
    public bool OwesExcuse { get; init; }

    /// <summary>Whether the user has blocked future matches with this partner.</summary>
    public bool IsNeverAgain { get; init; }

    /// <summary>Whether the user has reported the partner.</summary>
    public bool HasReported { get; init; }

    /// <summary>Whether the user is the candidate in any session.</summary>
    public bool Answers => !AsksFirst || Time.Sessions == 2;
}
