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
    public static Email Build(MatchNotification letter, Uri site)
    {
        var zone = TimeZones.Find(letter.TimeZone) ?? TimeZoneInfo.Utc;
        var start = TimeZoneInfo.ConvertTime(letter.Match.Time.Start, zone);
        var when = start.ToString("dddd 'at' h:mm tt", CultureInfo.InvariantCulture);
        var (subject, text, button) = GetContent(letter, when);
        var match = new Uri(site, MatchEndpoints.GetUrl(letter.Match.Id));
        var home = new Uri(site, "/partners");
        var day = start.ToString("MMMM d", CultureInfo.InvariantCulture);
        return new Email(
            letter.Email,
            $"{subject} ({EmailLayout.SiteName})",
            $"""
            {text}

            {day}, {PartnerLabels.FormatTimeZone(letter.TimeZone)}. {PartnerLabels.FormatDuration(letter.Match.Time)}.

            {match}

            You get this email because you looked for a practice partner.

            {home}
            """)
        {
            Links = [new(button, $"{match}"), new("Change your times, or stop looking", $"{home}")],
        };
    }

    private static (string Subject, string Text, string Button) GetContent(MatchNotification letter, string when) =>
        (letter.News, Who: PartnerLabels.DescribeEngineer(letter.PartnerLevel)) switch
        {
            (MatchEmailKind.Proposed, _) when letter.Match.Moves > 0 => (
                $"Can you do {when} instead?",
                "Your partner can't make the earlier time, so that one is off. They suggest this one.",
                "Answer"),
            (MatchEmailKind.Proposed, var who) when letter.Match.Kind == MatchOrigin.Asked =>
                ($"Could you practice on {when}?", $"{who} is free on {when}. Could you make it?", "Answer"),
            (MatchEmailKind.Proposed, var who) =>
                ($"A partner for {when}", $"{who} is also free on {when}. Are you in?", "Answer"),
            (MatchEmailKind.Agreed, _) => (
                $"You're on for {when}",
                "You both said yes. The room opens 10 minutes early.",
                "See the plan, and add it to your calendar"),
            (MatchEmailKind.StillGood, _) => (
                $"Still good for {when}?",
                letter.MustConfirm
                    ? "Confirm at least two hours before the start, or we'll cancel it."
                    : "Let your partner know that you're coming.",
                "Confirm or cancel"),
            _ => ($"Canceled: {when}", "Your mock interview is off. Sorry about that.", "See what's next"),
        };
}
