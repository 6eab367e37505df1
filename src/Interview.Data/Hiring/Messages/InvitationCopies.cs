using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Messages;

/// <summary>Emails sample invitations, reissued candidate links, and invitations to new members.</summary>
public sealed class InvitationCopies(TeamAuthorizer authorizer, EmailEncryption encryption)
{
    /// <summary>Emails a sample invitation to a member's own confirmed address.</summary>
    public Task<Result<Done>> SendSample(Guid user, Guid teamId, Email sample, CancellationToken cancel = default)
    {
        var encrypted = encryption.Protect(sample);
        var address = sample.Address;
        return authorizer.Write(user, teamId, TeamRight.Curate, async context =>
        {
            if (!await context.Db.Accounts.AnyAsync(
                row => row.Id == user && row.EmailConfirmed && row.Email == address))
            {
                return new TeamRefusal.UnconfirmedEmail();
            }

            if (!await InvitationEmails.TryReserveQuota(context, count: 1, TeamAction.EmailedSample))
            {
                return new TeamRefusal.TooManySamples(InvitationEmails.SamplesPerDay);
            }

            context.Db.Emails.Add(EmailRow.ForText(encrypted, user, context.Now, EmailQueue.MaxLifetime));
            await context.Db.SaveChangesAsync();
            return new Done();
        }, cancel);
    }

    /// <summary>
    /// Creates and emails an invitation to join the team. It counts toward the invitation email quota.
    /// </summary>
    /// <param name="role">The role that the new member gets.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<RenewedLink?> InviteMember(
        Guid user, Guid teamId, TeamRole role, string address, CancellationToken cancel = default)
    {
        var key = LinkKey.Generate();
        var encrypted = encryption.Protect(new InvitedMember(address, key));
        return authorizer.WriteOrNull(user, teamId, TeamRight.Manage, async context =>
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

            var email = EmailRow.ForAccount(user, new PendingMemberInvitation(), context.Now, EmailQueue.MaxLifetime);
            context.Db.Emails.Add(email with { Locked = encrypted });
            await context.Db.SaveChangesAsync();
            return new RenewedLink(key, EmailState.Waiting);
        }, cancel);
    }

    /// <summary>Issues and emails a new link to a candidate. The old link stops working.</summary>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<Result<RenewedLink>> Renew(
        Guid user, Guid teamId, Guid candidate, CancellationToken cancel = default)
    {
        var key = LinkKey.Generate();
        var encryptedKey = encryption.Protect(key);
        return authorizer.Write<RenewedLink>(user, teamId, TeamRight.Curate, async context =>
        {
            var renewed = await InvitationStore.Apply(context, candidate, invitation => invitation.Renew(key));
            if (renewed is Refusal refusal)
            {
                return refusal;
            }

            var state = await CandidateInvitations.Enqueue(context, [candidate], [encryptedKey]);
            return new RenewedLink(key, state);
        }, cancel);
    }

    /// <summary>Loads an invitation to join a team, or returns null if its link no longer works.</summary>
    internal static async Task<MemberInvitationEmail?> LoadEmail(
        InterviewDb db, InvitedMember? invited, DateTimeOffset now)
    {
        if (invited is null || await TeamStore.FindOffer(db, invited.Key, now, CancellationToken.None) is not { } offer)
        {
            return null;
        }

        return new MemberInvitationEmail(invited.Address, invited.Key, offer);
    }
}

/// <summary>Someone who's invited to join a team, and the secret part of their link.</summary>
internal sealed record InvitedMember(string Address, string Key);

/// <summary>The email that invites a colleague to a team.</summary>
/// <param name="Key">The secret part of their link.</param>
public sealed record MemberInvitationEmail(string Address, string Key, MemberOffer Offer) : EmailContent;

/// <summary>A newly issued invitation link and its email status.</summary>
/// <param name="Key">The link's secret key, which is returned only once.</param>
/// <param name="Email">The email's initial delivery status.</param>
public sealed record RenewedLink(string Key, EmailState Email);
