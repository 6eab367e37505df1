using Interview.Data.Emails;
using Interview.Data.Hiring.Reports;

namespace Interview.Data.Hiring.Messages;

/// <summary>A message that announces the same hiring decision to a group of candidates.</summary>
/// <param name="Message">The team's message text.</param>
/// <param name="Candidates">The IDs of the candidates' records or interviews.</param>
public sealed record DecisionMailing(Decision Decision, string Message, IReadOnlyList<Guid> Candidates)
{
    /// <summary>Whether to save the message as the default for this decision.</summary>
    public bool SavesAsTemplate { get; init; }

    /// <summary>Whether a member has copied the message, to send it themselves.</summary>
    public bool IsCopied { get; init; }

    /// <summary>Whether the site has a mail server.</summary>
    public bool CanEmail { get; init; }

    /// <summary>Whether the decision is advance or decline, and the message can be emailed.</summary>
    public bool IsValid => Decision is Decision.Advance or Decision.Decline
        && !string.IsNullOrWhiteSpace(Message)
        && EmailedNames.IsText(Message, DecisionMessages.MaxMessageLength);
}

/// <summary>The email about a decision.</summary>
/// <param name="Message">The team's message text.</param>
public sealed record DecisionEmail(Addressee To, string Message) : EmailContent;
