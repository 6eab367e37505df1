using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Web.Accounts.Emails;

namespace Interview.Web.Hiring.Inviting;

/// <summary>Changes invitations, and emails the changes if a mail server is configured.</summary>
internal sealed class InvitationEditor(Assessments assessments, Candidates candidates, EmailOutbox outbox)
{
    /// <inheritdoc cref="Assessments.UpdateTerms"/>
    public async Task<Result<List<SavedInvitationChange>>> UpdateTerms(
        Guid user, Guid team, Guid assessment, AssessmentTerms terms, bool mayShorten)
    {
        var options = new InvitationChangeOptions(outbox.HasMailServer, mayShorten);
        var result = await assessments.UpdateTerms(user, team, assessment, terms, options);
        outbox.Signal();
        return result;
    }

    /// <inheritdoc cref="Candidates.UpdateInvitation"/>
    public async Task<Result<List<SavedInvitationChange>>> UpdateInvitation(
        Guid user, Guid team, Guid candidate, int? extraMinutes, DateTimeOffset? deadline, bool mayShorten)
    {
        var options = new InvitationChangeOptions(outbox.HasMailServer, mayShorten);
        var result = await candidates.UpdateInvitation(user, team, candidate, extraMinutes, deadline, options);
        outbox.Signal();
        return result;
    }
}
