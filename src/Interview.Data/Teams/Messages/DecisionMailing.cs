using System.Collections.Immutable;
using Interview.Data.Emails;
using Interview.Data.Teams.Reports;

namespace Interview.Data.Teams.Messages;

/// <summary>A message that announces the same hiring decision to a group of candidates.</summary>
/// <param name="Message">The team's message text.</param>
/// <param name="Candidates">The IDs of the candidates' records or interviews.</param>
public sealed record DecisionMailing(Decision Decision, string Message, IReadOnlyList<Guid> Candidates)
{
    /// <summary>Whether to save the message as the default for this decision.</summary>
    public bool SavesAsTemplate { get; init; }

    /// <summary>Builds a candidate's email, or null if email isn't available.</summary>
    public Func<Addressee, Email>? Write { get; init; }

    /// <summary>Whether the decision is advance or decline, and the message can be emailed.</summary>
    public bool IsValid => Decision is Decision.Advance or Decision.Decline
        && !string.IsNullOrWhiteSpace(Message)
        && EmailedNames.IsText(Message, DecisionMessages.MaxMessageLength);
}

/// <summary>The decided candidates of a test, or of a set's interviews, and their notification status.</summary>
/// <param name="Title">The test's or the set's title.</param>
/// <param name="Candidates">The candidates who have a decision or were sent one, oldest first.</param>
/// <param name="AdvanceMessage">The team's default message for advancing candidates, if any.</param>
/// <param name="DeclineMessage">The team's default message for declined candidates, if any.</param>
public sealed record DecisionList(
    string Title, ImmutableArray<DecidedCandidate> Candidates, string? AdvanceMessage, string? DeclineMessage)
{
    /// <summary>How many candidates are left out, decided or not, because the member has to score them.</summary>
    public int UnscoredCount { get; init; }
}

/// <summary>A candidate's current decision and the last decision sent to them.</summary>
/// <param name="Id">The ID of their record for a test, or of their interview.</param>
/// <param name="Decision">The current decision.</param>
/// <param name="Sent">The last decision sent to the candidate, if any.</param>
public sealed record DecidedCandidate(Guid Id, string Name, Decision Decision, SentDecision? Sent)
{
    /// <summary>Whether the team has their email address.</summary>
    public bool HasEmail { get; init; } = true;

    /// <summary>Whether they have a test page, which shows the message even without an email.</summary>
    public bool HasPage { get; init; } = true;

    /// <summary>Whether the decision is from an earlier release, so that the team had to tell them itself.</summary>
    public bool MayAlreadyKnow { get; init; }

    /// <summary>Whether they advanced after a test, but were declined after one of its interviews.</summary>
    public bool WasDeclinedLater { get; init; }

    /// <summary>Whether the current decision hasn't been sent to the candidate yet.</summary>
    public bool NeedsNotification => Decision != Decision.Open && Decision != Sent?.Decision;
}

/// <summary>A decision message that was sent to a candidate.</summary>
/// <param name="Email">The email's delivery status.</param>
public sealed record SentDecision(Decision Decision, string Message, DateTimeOffset At, EmailState? Email);
