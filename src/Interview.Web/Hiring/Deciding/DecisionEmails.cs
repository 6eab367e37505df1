using Interview.Data.Emails;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Reports;
using Interview.Web.Accounts.Emails;
using Interview.Web.Hiring.Inviting;

namespace Interview.Web.Hiring.Deciding;

/// <summary>Writes the message about a decision, and emails it if a mail server is configured.</summary>
internal sealed class DecisionEmails(DecisionMessages messages, EmailOutbox outbox)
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

    /// <inheritdoc cref="DecisionMessages.Send"/>
    public async Task<Result<int>> Send(Guid user, Guid team, DecisionMailing letter)
    {
        var sent = await messages.Send(user, team, letter with { CanEmail = CanSend });
        outbox.Signal();
        return sent;
    }
}
