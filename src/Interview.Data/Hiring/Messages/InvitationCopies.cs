using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Messages;

/// <summary>Emails sample invitations, reissued candidate links, and invitations to new members.</summary>
public sealed class InvitationCopies(TeamAuthorizer authorizer, EmailQueue emails)
{
    /// <summary>Emails a sample invitation to a member's own confirmed address.</summary>
    public Task<TeamOutcome> SendSample(Guid user, Guid teamId, Email sample, CancellationToken cancel = default)
    {
        var encrypted = emails.Protect(sample);
        var address = sample.Address;
        return authorizer.Write(user, teamId, TeamRight.Curate, async context =>
        {
            if (!await context.Db.Accounts.AnyAsync(
                row => row.Id == user && row.EmailConfirmed && row.Email == address))
            {
                return TeamOutcome.UnconfirmedEmail;
            }

            if (!await InvitationEmails.TryReserveQuota(context, count: 1, TeamAction.EmailedSample))
            {
                return TeamOutcome.TooManySamples;
            }

            context.Db.Emails.Add(EmailQueue.CreateRow(encrypted, context.Now, EmailQueue.MaxLifetime, account: user));
            await context.Db.SaveChangesAsync();
            return TeamOutcome.Succeeded;
        }, cancel);
    }

    /// <summary>
    /// Creates and emails an invitation to join the team. It counts toward the invitation email quota.
    /// </summary>
    /// <param name="role">The role that the new member gets.</param>
    /// <param name="write">Writes the email, given the secret part of the link.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<RenewedLink?> InviteMember(
        Guid user, Guid teamId, TeamRole role, Func<string, Email> write, CancellationToken cancel = default)
    {
        var key = LinkKey.Generate();
        var encrypted = emails.Protect(write(key));
        return authorizer.Write(user, teamId, TeamRight.Manage, async context =>
        {
            var issuedKey = await TeamStore.Invite(context, role, key);
            if (issuedKey is null)
            {
                return null;
            }

            if (!await InvitationEmails.TryReserveQuota(context, count: 1))
            {
                return new RenewedLink(key, EmailState.OverLimit);
            }

            context.Db.Emails.Add(EmailQueue.CreateRow(encrypted, context.Now, EmailQueue.MaxLifetime, account: user));
            await context.Db.SaveChangesAsync();
            return new RenewedLink(key, EmailState.Waiting);
        }, cancel);
    }

    /// <summary>Issues and emails a new link to a candidate. The old link stops working.</summary>
    /// <param name="write">Writes the email, given the secret part of the link.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<TeamResult<RenewedLink>> Renew(
        Guid user, Guid teamId, Guid candidate, Func<string, Email> write, CancellationToken cancel = default)
    {
        var key = LinkKey.Generate();
        var email = EncryptedInvitation.Of(emails, write(key), key);
        return authorizer.Write<TeamResult<RenewedLink>>(user, teamId, TeamRight.Curate, async context =>
        {
            var renewed = await InvitationStore.Apply(context, candidate, invitation => invitation.Renew(key));
            if (!renewed.Succeeded)
            {
                return renewed.Outcome;
            }

            var state = await EncryptedInvitation.Enqueue(context, [candidate], [email]);
            return new RenewedLink(key, state);
        }, cancel);
    }
}

/// <summary>A newly issued invitation link and its email status.</summary>
/// <param name="Key">The link's secret key, which is returned only once.</param>
/// <param name="Email">The email's initial delivery status.</param>
public sealed record RenewedLink(string Key, EmailState Email);
