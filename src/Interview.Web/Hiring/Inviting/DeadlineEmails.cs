using Interview.Data.Emails;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Web.Accounts.Emails;

namespace Interview.Web.Hiring.Inviting;

/// <summary>Calls <see cref="EarlierDeadlines"/> with the emails, if a mail server is configured.</summary>
internal sealed class DeadlineEmails(EarlierDeadlines deadlines, EmailOutbox outbox, TimeProvider time)
{
    private Func<Addressee, Email>? WriteEmail => outbox.HasMailServer ? Build : null;

    public Email Build(Addressee to) => CandidateEmails.BuildEarlierDeadline(to, time.GetUtcNow());

    public async Task<TeamResult<List<DeadlineRecipient>>> SetForTest(
        Guid user, Guid team, Guid assessment, AssessmentTerms terms)
    {
        var result = await deadlines.SetForTest(user, team, assessment, terms, WriteEmail);
        outbox.Signal();
        return result;
    }

    public async Task<TeamResult<List<DeadlineRecipient>>> SetForCandidate(
        Guid user, Guid team, Guid candidate, int? extraMinutes, DateTimeOffset startBy)
    {
        var result = await deadlines.SetForCandidate(user, team, candidate, extraMinutes, startBy, WriteEmail);
        outbox.Signal();
        return result;
    }
}
