using Interview.Data.Emails;

namespace Interview.Data.Hiring.Assessing;

/// <summary>An invitation email and its link's secret, kept for later emails. Both are encrypted.</summary>
internal sealed record EncryptedInvitation(byte[] Email, byte[] Key)
{
    /// <summary>Encrypts an email and its link's key. Don't call it in a transaction.</summary>
    public static EncryptedInvitation Of(EmailQueue queue, Email email, string key) =>
        new(queue.Protect(email), queue.ProtectKey(key));

    /// <summary>Queues the candidates' invitations in order, if the team's quota allows that many.</summary>
    /// <param name="invitations">The encrypted invitations, or null if email isn't available.</param>
    public static async Task<EmailState> Enqueue(
        TeamContext context, List<Guid> candidates, IReadOnlyList<EncryptedInvitation>? invitations)
    {
        var state = EmailState.NoServer;
        var keys = new Dictionary<Guid, byte[]>();
        if (invitations is not null)
        {
            var isReserved = await InvitationEmails.TryReserveQuota(context, invitations.Count);
            state = isReserved ? EmailState.Waiting : EmailState.OverLimit;
            if (isReserved)
            {
                foreach (var (id, (email, key)) in candidates.Zip(invitations))
                {
                    context.Db.Emails.Add(
                        EmailQueue.CreateRow(email, context.Now, EmailQueue.MaxLifetime, candidate: id));
                    keys[id] = key;
                }
            }
        }

        await InvitationStore.Apply(
            context.Db,
            context.Db.Candidates.Where(row => candidates.Contains(row.Id)),
            context.Now,
            invitation => invitation.RecordEmail(state, keys.GetValueOrDefault(invitation.Row.Id)));
        return state;
    }
}
