using System.Globalization;
using Interview.Data.Teams;
using Interview.Web.Components.Kit;
using Interview.Web.Features.Accounts.Mails;
using Interview.Web.Features.Assessing;

namespace Interview.Web.Features.Teams.Inviting;

/// <summary>Writes invitations, and sends them where there is a mail server.</summary>
internal sealed class Invitations(Outbox outbox, SiteAddress site, InvitationEmails emails)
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

    /// <summary>Sends invitations.</summary>
    /// <param name="user">Who sends them.</param>
    /// <param name="team">The id of the team.</param>
    /// <param name="name">The name of the team.</param>
    /// <param name="invitations">The invitations.</param>
    /// <returns>What to do about those that can't be sent, for the member; null where all are on their way.</returns>
    public async Task<string?> Send(Guid user, Guid team, string name, IReadOnlyCollection<Invitation> invitations)
    {
        if (!CanSend)
        {
            return "This site doesn't send emails. Send the links yourself.";
        }

        if (!await emails.Claim(user, team, invitations.Count))
        {
            return $"The teams of one owner can email up to {Numbers.Count(InvitationEmails.PerDay)} invitations "
                + "a day. Send these links yourself.";
        }

        var dropped = new List<string>();
        foreach (var invitation in invitations)
        {
            if (!outbox.Send(invitation.Email, $"Your assessment with {name}", invitation.Text))
            {
                dropped.Add(invitation.Email);
            }
        }

        return dropped.Count == 0
            ? null
            : $"Too many emails are waiting. Send these people their links yourself: {string.Join(", ", dropped)}.";
    }
}
