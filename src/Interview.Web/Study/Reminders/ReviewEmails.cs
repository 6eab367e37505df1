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
        return summary.DueQuestions.IsEmpty ? null : CreateEmail(reminder, summary.DueQuestions.Count);
    }

    private Email CreateEmail(Reminder reminder, int due)
    {
        var subject = $"{Numbers.Pluralize(due, "topic")} {(due == 1 ? "is" : "are")} back today";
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
            Links = [new("Start today's plan", $"{todayUrl}"), new("Turn off these emails", $"{unsubscribeUrl}")],
        };
    }
}
