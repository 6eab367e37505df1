using Interview.Data.Emails;
using Interview.Data.Reminders;
using Interview.Playback.Formatting;
using Interview.Web.Accounts.Emails;
using Interview.Web.Shared.Configuration;
using Interview.Web.Shared.Content;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Reminders;

/// <summary>Writes the email about a learner's due reviews.</summary>
internal sealed class ReviewEmails(LiveContent content, SiteUrl site, UnsubscribeEndpoints unsubscribe)
{
    /// <summary>Returns null if no review is due.</summary>
    public async Task<Email?> Build(Reminder reminder, CancellationToken cancel)
    {
        var summary = await content.Current.GetRequiredService<DayCache>().GetSummary(reminder.User, cancel);
        return summary.Reviews == 0 ? null : CreateEmail(reminder, summary.Reviews);
    }

    private Email CreateEmail(Reminder reminder, int due)
    {
        var subject = $"You have {Numbers.Pluralize(due, "review")} today";
        var todayUrl = new Uri(site.Address!, "/");
        var unsubscribeUrl = new Uri(site.Address!, unsubscribe.GetUrl(reminder.User));
        return new Email(
            reminder.Email,
            $"{subject} ({EmailLayout.SiteName})",
            $"""
            A few minutes today, and you won't have to learn it again.

            {todayUrl}

            You get this email once a day at most. You can turn it off anytime:

            {unsubscribeUrl}

            """,
            Unsubscribe: new Uri(unsubscribeUrl + UnsubscribeEndpoints.OneClickSuffix))
        {
            Links = [new("Start reviewing", $"{todayUrl}"), new("Turn off these emails", $"{unsubscribeUrl}")],
        };
    }
}
