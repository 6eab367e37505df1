using Interview.Data.Emails;
using Interview.Data.Teams.Messages;
using Interview.Data.Teams.Reports;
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
}
