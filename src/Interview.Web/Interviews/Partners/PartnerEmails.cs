using System.Globalization;
using Interview.Data.Emails;
using Interview.Data.Partners;
using Interview.Data.Preferences;
using Interview.Web.Accounts.Emails;
using Interview.Web.Interviews.Partners.Meeting;

namespace Interview.Web.Interviews.Partners;

/// <summary>The emails about a match. They name no one.</summary>
internal static class PartnerEmails
{
    public static Email Build(MatchNotification notification, Uri site)
    {
        var zone = TimeZones.Find(notification.TimeZone) ?? TimeZoneInfo.Utc;
        var start = TimeZoneInfo.ConvertTime(notification.Match.Time.Start, zone);
        var when = start.ToString("dddd 'at' h:mm tt", CultureInfo.InvariantCulture);
        var (subject, text, button) = GetContent(notification, when);
        var matchUrl = new Uri(site, MatchEndpoints.GetUrl(notification.Match.Id));
        var homeUrl = new Uri(site, "/partners");
        var day = start.ToString("MMMM d", CultureInfo.InvariantCulture);
        var zoneName = PartnerLabels.FormatTimeZone(notification.TimeZone);
        return new Email(
            notification.Email,
            $"{subject} ({EmailLayout.SiteName})",
            $"""
            {text}

            {day}, {zoneName}. {PartnerLabels.FormatDuration(notification.Match.Time)}.

            {matchUrl}

            You get this email because you looked for a practice partner.

            {homeUrl}
            """)
        {
            Links = [new(button, $"{matchUrl}"), new("Change your times, or stop looking", $"{homeUrl}")],
        };
    }

    private static (string Subject, string Text, string Button) GetContent(
        MatchNotification notification, string when) => notification.News switch
        {
            MatchEmailKind.Proposed => GetProposalContent(notification, when),
            MatchEmailKind.Agreed => (
                $"You're on for {when}",
                "You both said yes. The room opens 10 minutes early.",
                "See the plan, and add it to your calendar"),
            MatchEmailKind.StillGood => (
                $"Still good for {when}?",
                notification.MustConfirm
                    ? "Confirm at least two hours before the start, or we'll cancel it."
                    : "Let your partner know that you're coming.",
                "Confirm or cancel"),
            _ => ($"Canceled: {when}", "Your mock interview is off. Sorry about that.", "See what's next"),
        };

    private static (string Subject, string Text, string Button) GetProposalContent(
        MatchNotification notification, string when)
    {
        if (notification.Match.Moves > 0)
        {
            return (
                $"Can you do {when} instead?",
                "Your partner can't make the earlier time, so that one is off. They suggest this one.",
                "Answer");
        }

        var who = PartnerLabels.DescribeEngineer(notification.PartnerLevel);
        if (notification.Match.Kind == MatchOrigin.Asked)
        {
            return ($"Could you practice on {when}?", $"{who} is free on {when}. Could you make it?", "Answer");
        }

        return ($"A partner for {when}", $"{who} is also free on {when}. Are you in?", "Answer");
    }
}
