using Interview.Data.Emails;
using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Reports;

namespace Interview.Data.Hiring.Messages;

/// <summary>The decision on a test or an interview, and whether its candidate has been told.</summary>
/// <param name="Id">The ID of their record for a test, or of their interview.</param>
/// <param name="Record">The ID of their record.</param>
/// <param name="Sent">The last message about this stage, if any.</param>
/// <param name="IsDismissed">Whether the team chose to tell them some other way, or not at all.</param>
public sealed record DecisionStatus(
    Guid Id, Guid Record, StageSource Source, Decision Decision, SentDecision? Sent, bool IsDismissed)
{
    /// <summary>Whether it's the person's latest decision for the role. An earlier one is never told.</summary>
    public bool IsLatest => Decision != Decision.Open && (Role is null || Role.InterviewId == InterviewId);

    /// <summary>Whether this decision was copied or emailed, and no other has been since.</summary>
    public bool IsTold =>
        Sent is { HasFailed: false } && Sent.Decision == Decision
        && (!IsLatest || (Role?.SentDecision ?? Decision) == Decision);

    /// <summary>Whether the team should be asked to tell them.</summary>
    public bool IsWaiting => IsLatest && !IsTold && !IsDismissed;

    /// <summary>Whether a message can go out. An email goes out once, but a copied message may not have.</summary>
    public bool CanTell => IsLatest && (!IsTold || Sent!.Email is null);

    /// <summary>Whether the last message about this stage has the person's latest decision for the role.</summary>
    internal bool IsSentCurrent => Sent?.Decision == (Role?.Decision ?? Decision);

    internal Guid? InterviewId => Source.IsTest ? null : Id;

    /// <summary>Null if this is the only stage of its role that can have a decision.</summary>
    internal LatestDecision? Role { get; init; }
}

/// <summary>A message about a decision.</summary>
/// <param name="Email">The email's delivery status, or null if a member copied the message.</param>
public sealed record SentDecision(Decision Decision, string Message, DateTimeOffset At, EmailState? Email)
{
    /// <summary>Whether no email will arrive, so that the message is only on the candidate's test page.</summary>
    public bool HasFailed => Email is EmailState.NoServer or EmailState.Refused or EmailState.GivenUp;
}

/// <summary>What it takes to write to a candidate about a test or an interview.</summary>
/// <param name="To">The candidate. Their address may be empty.</param>
/// <param name="AdvanceMessage">The team's default message for advancing candidates, if any.</param>
/// <param name="DeclineMessage">The team's default message for declined candidates, if any.</param>
public sealed record DecisionRecipient(
    DecisionStatus Status, Addressee To, string? AdvanceMessage, string? DeclineMessage)
{
    /// <summary>Whether the team has their email address.</summary>
    public bool HasEmail => To.Person.Email.Length > 0;

    /// <summary>Whether they have a test page, which shows the message.</summary>
    public bool HasTestPage { get; init; }
}
