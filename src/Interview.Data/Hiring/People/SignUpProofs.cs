using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.People;

/// <summary>Decides when an address that was typed into a public link is known to be the candidate's.</summary>
internal static class SignUpProofs
{
    /// <summary>Determines whether a browser is signed in to an account that has confirmed the address.</summary>
    public static async Task<bool> IsConfirmedByAccount(InterviewDb db, Guid browser, string email)
    {
        var confirmed = await db.Accounts.Where(account => account.Id == browser && account.EmailConfirmed)
            .Select(account => account.Email)
            .SingleOrDefaultAsync();
        return confirmed is not null && CandidateAddresses.ToKey(confirmed) == CandidateAddresses.ToKey(email);
    }

    /// <summary>Proves the address of a candidate who has just started, if their link was emailed to it.</summary>
    /// <remarks>
    /// Only the start counts. An attempt or a deletion request that came before the email may be a stranger's.
    /// </remarks>
    public static async Task ProveByEmailedLink(InterviewDb db, Guid team, Invitation started)
    {
        var row = started.Row;
        if (row is not { HasUnprovenEmail: true, EmailState: EmailState.Sent, DeletionAskedAt: null })
        {
            return;
        }

        var context = new TeamContext(db, row.Id, team, TeamRole.Viewer, started.Now);
        var isShared = (await CandidateAddresses.MarkShared(db, [row]))[0].HasSharedEmail;
        var withAddress = await CandidateIdentity.ListRecords(context, row.Email!);
        var affected = await CandidateIdentity.ListRecords(context, [row.Id, .. withAddress]);
        await DecisionEvents.PublishChanges(
            context, affected, () => InvitationStore.SetEmailProven(context.QueryCandidate(row.Id), isShared));
    }

    /// <summary>Proves the address of each sign-up that a member merged with that address's owner.</summary>
    /// <param name="records">All records of the merged person.</param>
    public static async Task ProveByMerge(TeamContext context, List<Guid> records)
    {
        var rows = await context.Db.Candidates.Where(row => records.Contains(row.Id)).ToListAsync();
        foreach (var signUp in rows.Where(row => row.HasUnprovenEmail))
        {
            if (rows.Find(row => !row.HasUnprovenEmail && row.HasEmail(signUp.Email)) is { } owner)
            {
                await InvitationStore.SetEmailProven(context.QueryCandidate(signUp.Id), owner.HasSharedEmail);
            }
        }
    }
}
