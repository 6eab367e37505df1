using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Sets;
using Interview.Web.Accounts.Emails;
using Interview.Web.Hiring.Assessing;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Hiring.Inviting;

/// <summary>Invites people, and emails them if a mail server is configured.</summary>
internal sealed class InvitationSender(
    EmailOutbox outbox,
    SiteUrl site,
    IdempotentInvitations invitations,
    InvitationCopies copies,
    Candidates candidates,
    QuestionSets sets,
    TimeProvider time)
{
    /// <summary>Whether emails can be sent.</summary>
    public bool CanSend => outbox.HasMailServer;

    /// <summary>The absolute URL for a link's secret.</summary>
    public string GetUrl(string key, HttpRequest request) => site.ToAbsolute(AssessmentEndpoints.GetUrl(key), request);

    /// <summary>The kinds of question that an assessment can ask.</summary>
    public async Task<IReadOnlyList<string>> ListKinds(Guid user, Guid team, Assessment assessment) =>
        (await sets.GetVersion(user, team, assessment.Set, assessment.Version))?.ListKinds() ?? [];

    /// <inheritdoc cref="CandidateEmails.CreateOffer"/>
    public AssessmentOffer CreateOffer(Team team, AssessmentTerms terms, IReadOnlyList<string> kinds) =>
        CandidateEmails.CreateOffer(team.Name, terms, kinds, time.GetUtcNow());

    /// <summary>Composes a candidate's invitation, for a member to copy.</summary>
    public CandidateInvitation Compose(AssessmentOffer offer, NewCandidate person, string key, HttpRequest request)
    {
        var link = GetUrl(key, request);
        var email = CandidateEmails.BuildInvitation(offer, person, link);
        return new(person.Name, person.Email, link, email.Text, MailtoLink.Create(email));
    }

    /// <summary>Invites candidates. Fails if the assessment doesn't exist or they can't be invited.</summary>
    public async Task<Result<InvitationAnswer>> Invite(
        Guid user, Guid team, Guid assessment, InvitationRequest inviting)
    {
        var answer = await invitations.Invite(user, team, assessment, inviting with { CanEmail = CanSend });
        outbox.Signal();
        return answer;
    }

    /// <inheritdoc cref="IdempotentInvitations.InviteFirst"/>
    public async Task<Result<InvitationAnswer>> InviteFirst(
        Guid user, Guid team, FirstAssessment first, InvitationRequest inviting)
    {
        var answer = await invitations.InviteFirst(user, team, first, inviting with { CanEmail = CanSend });
        outbox.Signal();
        return answer;
    }

    /// <summary>Gives a candidate a new link, and emails it if the old one was emailed.</summary>
    public async Task<Result<SentInvitations>> Renew(
        Guid user, Team team, Assessment assessment, Candidate candidate, HttpRequest request)
    {
        if (CanSend && candidate.EmailState is not null)
        {
            return await Resend(user, team, assessment, candidate, request);
        }

        var offer = await LoadOffer(user, team, assessment);
        var person = candidate.ToRenewed(assessment.Terms, time.GetUtcNow());
        var result = await candidates.Renew(user, team.Id, candidate.Id);
        return result.Map(key =>
            new SentInvitations(assessment.Id, [Compose(offer, person, key, request)], Emails: null));
    }

    /// <summary>Gives a candidate a new link, and emails it.</summary>
    public async Task<Result<SentInvitations>> Resend(
        Guid user, Team team, Assessment assessment, Candidate candidate, HttpRequest request)
    {
        var offer = await LoadOffer(user, team, assessment);
        var person = candidate.ToRenewed(assessment.Terms, time.GetUtcNow());
        var result = await copies.Renew(user, team.Id, candidate.Id);
        outbox.Signal();
        return result.Map(link =>
            new SentInvitations(assessment.Id, [Compose(offer, person, link.Key, request)], link.Email));
    }

    /// <summary>Emails the member what a candidate would get, without a link, and returns a status message.</summary>
    public async Task<string> SendSample(Guid user, Team team, AssessmentOffer offer, NewCandidate person)
    {
        if (!CanSend)
        {
            return "Not sent. This site isn't set up to send email.";
        }

        var address = team.Members.FirstOrDefault(member => member.Id == user)?.Email ?? "";
        var email = CandidateEmails.BuildInvitation(offer, person, CandidateEmails.PreviewLinkText);
        var sample = email with { Address = address, Subject = $"Test: {email.Subject}" };
        var result = await copies.SendSample(user, team.Id, sample);
        outbox.Signal();
        return result switch
        {
            Done => $"It's on its way to {address}. Nothing went to candidates.",
            Refusal refusal => $"Not sent. {refusal.Message}",
        };
    }

    private async Task<AssessmentOffer> LoadOffer(Guid user, Team team, Assessment assessment) =>
        CreateOffer(team, assessment.Terms, await ListKinds(user, team.Id, assessment));
}
