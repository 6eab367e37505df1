using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Web.Hiring.Inviting;

namespace Interview.Web.UnitTests.Hiring;

public sealed class CandidateEmailTests
{
    private static readonly DateTimeOffset Deadline = new(2027, 1, 11, 6, 48, 0, TimeSpan.Zero);
    private static readonly NewCandidate Ann = new("Ann", "ann@example.org") { Deadline = Deadline };
    private static readonly AssessmentTerms Terms = TermsForm.CreateDefault("Backend", 45, Deadline.AddDays(-5));

    [Theory]
    [InlineData("America/Los_Angeles", "January 10, 10:48 PM Los Angeles time (UTC-08:00)")]
    [InlineData("Asia/Kolkata", "January 11, 12:18 PM Kolkata time (UTC+05:30)")]
    [InlineData(null, "January 11, 6:48 AM UTC")]
    public void The_invitation_and_reminder_give_the_candidates_deadline_in_the_teams_zone(string? zone, string text)
    {
        var terms = Terms with { TimeZone = zone };

        var reminder = CandidateEmails.BuildReminder(new Addressee("Payments", terms, Ann, Key: null), link: null);

        Assert.Contains(text, BuildInvitation(terms), StringComparison.Ordinal);
        Assert.Contains(text, reminder.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("Dear {name}, here you go: {link}")]
    public void Even_an_edited_invitation_mentions_Python_exactly_when_there_is_code(string text)
    {
        var terms = Terms with { EmailText = text };

        Assert.Matches("Python.*written answers", BuildInvitation(terms, "open", "code"));
        Assert.DoesNotMatch("Python", BuildInvitation(terms, "open"));
    }

    private static string BuildInvitation(AssessmentTerms terms, params string[] kinds) =>
        CandidateEmails.BuildInvitation(
            new AssessmentOffer(null, "Payments", terms, 45, 2, AttemptState.Ready) { Kinds = kinds },
            Ann,
            "link").Text;
}
