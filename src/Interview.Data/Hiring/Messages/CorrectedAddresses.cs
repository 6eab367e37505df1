using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Messages;

/// <summary>Keeps what was emailed to a person's old address from counting for their new one.</summary>
internal static class CorrectedAddresses
{
    /// <summary>Runs a correction. Each record whose address it changes is then waiting to be told again.</summary>
    public static async Task Apply(TeamContext work, List<Guid> records, Func<Task> correct)
    {
        var before = await LoadAddresses(work, records);
        await correct();
        foreach (var (record, address) in await LoadAddresses(work, records))
        {
            if (!string.Equals(address, before[record], StringComparison.OrdinalIgnoreCase))
            {
                await CancelEmails(work, record);
            }
        }
    }

    private static async Task<Dictionary<Guid, string?>> LoadAddresses(TeamContext work, List<Guid> records)
    {
        var addresses = await work.Db.Candidates.Where(row => records.Contains(row.Id))
            .Select(row => new { row.Id, row.Email })
            .ToDictionaryAsync(row => row.Id, row => row.Email);
        foreach (var record in addresses.Keys.Where(record => addresses[record] is "").ToList())
        {
            addresses[record] = await DecisionMessages.FindMergedEmail(work.Db, record, CancellationToken.None);
        }

        return addresses;
    }

    private static async Task CancelEmails(TeamContext work, Guid record)
    {
        // Without its row, an email that's being sent right now can't record its outcome either.
        await work.Db.Emails.Where(row => row.CandidateId == record).ExecuteDeleteAsync();

        var invited = work.QueryCandidate(record).Where(row => row.EmailState == EmailState.Waiting
            || row.EmailState == EmailState.Delayed
            || row.EmailState == EmailState.Sent
            || row.EmailState == EmailState.Refused);
        await InvitationStore.Apply(
            work.Db, invited, work.Now, invitation => invitation.RecordEmail(EmailState.GivenUp), work);

        // The message stays on their test page, as one that wasn't emailed.
        await InvitationStore.SetDecisionEmailState(
            work.QueryCandidate(record).Where(row => row.DecisionEmailState != null), EmailState.NoServer);
        await work.Db.LiveInterviews.Where(row => row.CandidateId == record && row.DecisionEmailState != null)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.DecisionEmailState, EmailState.NoServer));
    }
}
