using Interview.Data.Emails;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Reports;
using Interview.Web.Accounts.Emails;
using Interview.Web.Hiring.Assessing;
using Interview.Web.Hiring.Inviting;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Hiring.Deciding;

/// <summary>Writes the message about a decision, and emails it if a mail server is configured.</summary>
internal sealed class DecisionEmails(DecisionMessages messages, EmailOutbox outbox, SiteUrl site)
{
    public bool CanSend => outbox.HasMailServer;

    /// <summary>Returns the team's default message for a decision, or else ours.</summary>
    public static string GetDefaultMessage(DecisionRecipient recipient, Decision decision)
    {
        var template = decision == Decision.Advance ? recipient.AdvanceMessage : recipient.DeclineMessage;
        return template
            ?? GetDefaultMessage(decision, recipient.To.IsAboutInterview ? "interviewing with us" : "taking our test");
    }

    public static string GetDefaultMessage(Decision decision, string activity) => decision == Decision.Advance
        ? $"Thank you for {activity}. We'd like to move forward and will be in touch about next steps."
        : $"Thank you for the time you spent {activity}. We've decided not to move forward with your application.";

    /// <summary>Builds the email. The subject omits the outcome because others may see a notification.</summary>
    /// <param name="link">The candidate's link to their test, or null if it isn't known.</param>
    public static Email Build(Addressee to, string message, string? link)
    {
        if (!to.IsAboutInterview)
        {
            return CandidateEmails.BuildDecision(to, message, link);
        }

        var title = to.Terms.Title.Length == 0 ? "" : $": {to.Terms.Title}";
        var text = $"Hi {CandidateEmails.GetGreetingName(to.Person)},\n\n{message}";
        return CandidateEmails.CreateEmail(to, link: null, $"Your interview with {to.Team}{title}", text);
    }

    /// <summary>Calls <see cref="DecisionMessages.Send"/> with the emails.</summary>
    /// <param name="baseUri">The site's URL, in case none is configured.</param>
    public async Task<TeamResult<int>> Send(Guid user, Guid team, DecisionMailing letter, string baseUri)
    {
        var sent = await messages.Send(user, team, CanSend ? letter with { Write = Write } : letter);
        outbox.Signal();
        return sent;

        Email Write(Addressee to) => Build(to, letter.Message, to.Key is null ? null : GetLink(to.Key));

        string GetLink(string key) =>
            new Uri(site.Address ?? new Uri(baseUri), AssessmentEndpoints.GetUrl(key)).AbsoluteUri;
    }
}
