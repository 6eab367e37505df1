using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Interview.Playback.Formatting;

namespace Interview.Web.Hiring.Inviting;

/// <summary>Team-facing labels for the delivery status of an invitation email.</summary>
internal static class EmailStatusLabels
{
    /// <summary>Why a candidate gets no email. Null if it was sent, may still be sent, or wasn't requested.</summary>
    public static string? DescribeFailure(EmailState? state) => state switch
    {
        EmailState.Refused => "The mail server refused the email.",
        EmailState.GivenUp => "Their address was corrected, a backup was restored, the email was out of date, "
            + $"or the mail server didn't accept the email within {EmailQueue.MaxLifetime.Days} days.",
        EmailState.NoServer => "This site doesn't send emails.",
        EmailState.OverLimit =>
            $"An owner's teams can email up to {Numbers.FormatCount(InvitationEmails.PerDay)} invitations a day.",
        _ => null,
    };

    /// <summary>What to do when new invitations can't be emailed, or null if they can.</summary>
    public static string? DescribeProblem(EmailState? state) =>
        DescribeFailure(state) is { } reason ? $"{reason} Send the links yourself." : null;

    /// <summary>The status for the candidate list, or null if no email was requested.</summary>
    public static string? DescribeState(EmailState? state) => state switch
    {
        null => null,
        EmailState.Waiting => "Email on its way",
        EmailState.Delayed => "Email delayed. We'll keep trying.",
        EmailState.Sent => "Email sent",
        _ => $"Got no email. {DescribeFailure(state)}",
    };
}
