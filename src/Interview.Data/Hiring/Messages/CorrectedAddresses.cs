using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Messages;

/// <summary>Keeps what was emailed to a person's old address from counting for their new one.</summary>
internal static class CorrectedAddresses
{
    /// <summary>Runs a correction. Each record whose address it changes is then waiting to be told again.</summary>
    public static async Task Apply(TeamContext context, List<Guid> records, Func<Task> correct)
    {
        var before = await LoadAddresses(context, records);
        await correct();
        foreach (var (record, address) in await LoadAddresses(context, records))
        {
            if (!string.Equals(address, before[record], StringComparison.OrdinalIgnoreCase))
            {
                await CancelEmails(context, record);
            }
        }
    }

    private static async Task<Dictionary<Guid, string?>> LoadAddresses(TeamContext context, List<Guid> records)
    {
        var addresses = await context.Db.Candidates.Where(row => records.Contains(row.Id))
            .Select(row => new { row.Id, row.Email })
            .ToDictionaryAsync(row => row.Id, row => row.Email);
        foreach (var record in addresses.Keys.Where(record => addresses[record] is "").ToList())
        {
            addresses[record] = await DecisionMessages.FindMergedEmail(context.Db, record, CancellationToken.None);
        }

        return addresses;
    }

    private static async Task CancelEmails(TeamContext context, Guid record)
    {
        // Without its row, an email that's being sent right now can't record its outcome either.
        await context.Db.Emails.Where(row => row.CandidateId == record).ExecuteDeleteAsync();

        var invited = context.QueryCandidate(record).Where(row => row.EmailState == EmailState.Waiting
            || row.EmailState == EmailState.Delayed
            || row.EmailState == EmailState.Sent
            || row.EmailState == EmailState.Refused);
        await InvitationStore.Apply(
            context.Db, invited, context.Now, invitation => invitation.RecordEmail(EmailState.GivenUp), context);

        // The message stays on their test page, as one that wasn't emailed.
        await InvitationStore.SetDecisionEmailState(
            context.QueryCandidate(record).Where(row => row.DecisionEmailState != null), EmailState.NoServer);
        await context.Db.LiveInterviews.Where(row => row.CandidateId == record && row.DecisionEmailState != null)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.DecisionEmailState, EmailState.NoServer));
    }
}
