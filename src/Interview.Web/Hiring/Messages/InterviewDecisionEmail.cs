using Interview.Data.Emails;
using Interview.Data.Teams.Messages;
using Interview.Web.Hiring.Inviting;

namespace Interview.Web.Hiring.Messages;

/// <summary>The email about the decision on an interview. Unlike a test's, it refers to no page.</summary>
internal static class InterviewDecisionEmail
{
    /// <summary>Builds the email. The subject omits the outcome because others may see a notification.</summary>
    public static Email Build(Addressee to, string message) => new(
        to.Person.Email,
        to.Terms.Title == "" ? $"Your interview with {to.Team}" : $"Your interview with {to.Team}: {to.Terms.Title}",
        $"Hi {CandidateEmails.GetGreetingName(to.Person)},\n\n{message}\n")
    {
        Sender = to.Team,
        ReplyTo = to.Terms.ContactEmail.Length > 0 ? to.Terms.ContactEmail : null,
    };
}
