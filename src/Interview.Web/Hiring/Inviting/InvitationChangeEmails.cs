using Interview.Data.Emails;
using Interview.Data.Hiring.Messages;
using Interview.Web.Hiring.Assessing;

namespace Interview.Web.Hiring.Inviting;

/// <summary>Writes the message about a change to an invitation, such as a new deadline.</summary>
internal static class InvitationChangeEmails
{
    public static Email Build(InvitationChange change, DateTimeOffset now)
    {
        var (to, before) = change;
        var (topic, news) = Describe(change);
        var paragraphs = new List<string> { $"Hi {CandidateEmails.GetGreetingName(to.Person)}," };
        if (to.Facts.Deadline <= now)
        {
            topic = "Closed";
            paragraphs.Add($"{to.Team} has closed your test early: {to.Terms.Title}. You can no longer start it.");
        }
        else
        {
            paragraphs.Add($"Your test with {to.Team}, “{to.Terms.Title}”, {news}.");
            if (to.Facts.Minutes != before.Minutes)
            {
                paragraphs.Add($"You now have {to.Facts.Minutes} minutes, instead of {before.Minutes}.");
            }

            if (to.Facts.Help != before.Help && to.Facts.Help is { } help)
            {
                paragraphs.Add($"You may now use: {AssessmentHelpText.DescribeAllowedHelp(help)}");
            }

            paragraphs.Add($"{DescribeStart(to, now)} Your link is the same.");
        }

        var text = CandidateEmails.JoinParagraphs([.. paragraphs, CandidateEmails.FormatContactLine(to.Terms)]);
        return CandidateEmails.CreateEmail(to, link: null, $"{topic}: your test with {to.Team}", text);
    }

    private static (string Topic, string News) Describe(InvitationChange change) =>
        change.To.Facts.Deadline.CompareTo(change.Before.Deadline) switch
        {
            < 0 => ("Earlier deadline", "has an earlier deadline"),
            > 0 => ("Later deadline", "has a later deadline"),
            _ => ("Changed", "has changed"),
        };

    private static string DescribeStart(Addressee to, DateTimeOffset now)
    {
        var deadline = AssessmentText.FormatTime(to.Terms, to.Facts.Deadline);
        return to.Facts.OpensAt > now
            ? $"Start anytime between {AssessmentText.FormatTime(to.Terms, to.Facts.OpensAt)} and {deadline}."
            : $"Start anytime before {deadline}.";
    }
}
