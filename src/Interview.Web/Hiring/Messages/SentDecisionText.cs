using Interview.Data.Emails;
using Interview.Data.Teams.Messages;
using Interview.Data.Teams.Reports;
using Interview.Web.Accounts.Emails;
using Interview.Web.Hiring.Inviting;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.Messages;

/// <summary>Team-facing text for what a candidate was told.</summary>
internal static class SentDecisionText
{
    /// <summary>Which decision was sent, and when.</summary>
    public static string Describe(SentDecision sent) =>
        $"Told that {(sent.Decision == Decision.Advance ? "they advance" : "you declined")}, "
        + $"{TimeText.FormatDateTime(sent.At)}";

    /// <summary>Describes the delivery status of a decision email.</summary>
    public static string? DescribeEmailState(SentDecision sent) =>
        sent.Email == EmailState.NoServer
            ? "Only on their page, without an email"
            : EmailStatusLabels.DescribeState(sent.Email);

    /// <summary>Says why a message can't reach a candidate, or returns null if it can.</summary>
    public static string? FindObstacle(DecidedCandidate candidate, EmailOutbox outbox)
    {
        if (candidate.HasPage)
        {
            return null;
        }

        if (!outbox.IsConfigured)
        {
            return $"This site doesn't send emails, so tell {candidate.Name} yourself.";
        }

        return candidate.HasEmail ? null : $"{candidate.Name} has no email address. Add one, or tell them yourself.";
    }
}
