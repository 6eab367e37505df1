using System.Globalization;
using Interview.Data.Emails;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Keys;
using Interview.Data.Teams.Members;
using Interview.Web.Features.Accounts.Emails;
using Interview.Web.Features.Assessing;

namespace Interview.Web.Features.Teams.Inviting;

/// <summary>Invites people, and emails them where there is a mail server.</summary>
internal sealed class Invitations(Outbox outbox, SiteAddress site, RepeatableInvitations repeatable)
{
    /// <summary>Whether emails can be sent.</summary>
    public bool CanSend => outbox.IsOpen;

    /// <summary>The full address behind the secret part of a link.</summary>
    public string LinkOf(string key, HttpRequest request) => site.To(AssessmentActions.AddressOf(key), request);

    /// <summary>Writes to a candidate.</summary>
    /// <param name="team">The name of the team.</param>
    /// <param name="terms">What the candidate agrees to.</param>
    /// <param name="person">The candidate.</param>
    /// <param name="link">Their link.</param>
    public static Invitation Write(string team, AssessmentTerms terms, NewCandidate person, string link)
    {
        // The reader may be in another time zone than the writer.
        var closes = terms.ClosesAt.UtcDateTime.ToString("d MMM yyyy, HH:mm", CultureInfo.InvariantCulture);
        return new Invitation(person.Name, person.Email, link, $"""
            Hi {person.Name},

            {team} invites you to an assessment: {terms.Title}. It takes {terms.Minutes + person.ExtraMinutes} minutes.
            You can start any time until {closes} UTC.

            This link is only for you:
            {link}

            The first page says what to expect. The clock starts when you press Start, not when you open the link.

            """);
    }

    /// <summary>Invites people; null where there is no such assessment, or they can't be invited.</summary>
    /// <param name="user">Who invites.</param>
    /// <param name="team">Their team.</param>
    /// <param name="assessment">The assessment.</param>
    /// <param name="inviting">Whom to invite, and how.</param>
    /// <param name="request">Tells the site's address, where no setting does.</param>
    public async Task<InvitationAnswer?> Invite(
        Guid user, Organization team, Assessment assessment, InvitationRequest inviting, HttpRequest request)
    {
        var answer = await repeatable.Invite(
            user, team.Id, assessment.Id, CanSend ? inviting with { Write = EmailTo } : inviting);
        outbox.Wake();
        return answer;

        Email EmailTo(NewCandidate person, string key) => new(
            person.Email,
            $"Your assessment with {team.Name}",
            Write(team.Name, assessment.Terms, person, LinkOf(key, request)).Text);
    }
}
