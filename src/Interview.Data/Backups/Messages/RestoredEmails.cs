using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups.Messages;

/// <summary>Keeps the emails that the old database still had to send, and records what became of the rest.</summary>
internal sealed class RestoredEmails(InterviewDb db, MessageSnapshot old)
{
    /// <summary>Returns the number of dropped emails that may never have been sent.</summary>
    public async Task<int> Settle()
    {
        var unknownCount = await SettleQueue();
        await SettleInvitations();
        await SettleNewLinks();
        await SettleDecisions();
        return unknownCount;
    }

    /// <summary>Keeps only the notices that were still waiting for a member's next digest.</summary>
    public async Task SettleDigests()
    {
        var notices = await db.Notices.Select(row => row.Id).ToListAsync();
        foreach (var ids in notices.Except(old.Notices).Chunk(1000))
        {
            await db.Notices.Where(row => ids.Contains(row.Id)).ExecuteDeleteAsync();
        }
    }

    private async Task<int> SettleQueue()
    {
        var unknownCount = 0;
        foreach (var email in await db.Emails.Select(row => new { row.Id, row.CandidateId }).ToListAsync())
        {
            var query = db.Emails.Where(row => row.Id == email.Id);
            if (old.Emails.TryGetValue(email.Id, out var latest))
            {
                // An email that's canceled during an attempt stays in the queue, and expires.
                await query.ExecuteUpdateAsync(rows => rows
                    .SetProperty(row => row.Tries, latest.Tries)
                    .SetProperty(row => row.DueAt, latest.DueAt)
                    .SetProperty(row => row.ExpiresAt, latest.ExpiresAt));
                continue;
            }

            await query.ExecuteDeleteAsync();
            var isCandidateUnknown = email.CandidateId is { } candidate && !old.Candidates.ContainsKey(candidate);
            if (old == MessageSnapshot.Unknown || isCandidateUnknown)
            {
                unknownCount++;
            }
        }

        return unknownCount;
    }

    private async Task SettleInvitations()
    {
        var withoutEmail = await db.Candidates
            .Where(row => row.EmailState == EmailState.Waiting || row.EmailState == EmailState.Delayed)
            .Where(row => !db.Emails.Any(email => email.CandidateId == row.Id && email.Later == null))
            .Select(row => new { row.Id, row.KeyHash })
            .ToListAsync();
        foreach (var candidate in withoutEmail)
        {
            var latest = old.Candidates.GetValueOrDefault(candidate.Id);
            var hasOutcome = latest is { EmailState: not (EmailState.Waiting or EmailState.Delayed) }
                && latest.KeyHash == candidate.KeyHash;
            await InvitationStore.RestoreEmailState(
                db.Candidates.Where(row => row.Id == candidate.Id),
                hasOutcome ? latest!.EmailState : EmailState.GivenUp);
        }
    }

    /// <summary>A link that was replaced since the backup stays replaced, but the backup lacks its email.</summary>
    private async Task SettleNewLinks()
    {
        var notEmailed = await db.Candidates.Where(row => row.KeyHash != null && row.EmailState == null)
            .Select(row => new { row.Id, row.KeyHash, row.Email })
            .ToListAsync();
        foreach (var candidate in notEmailed)
        {
            var latest = old.Candidates.GetValueOrDefault(candidate.Id);
            if (latest?.EmailState is not { } state || latest.KeyHash != candidate.KeyHash)
            {
                continue;
            }

            // An email to an address that was corrected since the backup proves nothing about the restored one.
            if (state == EmailState.Sent && latest.Email != candidate.Email)
            {
                continue;
            }

            await InvitationStore.RestoreEmailState(
                db.Candidates.Where(row => row.Id == candidate.Id),
                state is EmailState.Waiting or EmailState.Delayed ? EmailState.GivenUp : state);
        }
    }

    private async Task SettleDecisions()
    {
        var queued = await db.Emails.Where(row => row.Later == FollowUpEmailKind.Decision)
            .Select(row => row.InterviewId ?? row.CandidateId!.Value)
            .ToHashSetAsync();
        foreach (var (id, told) in ListChanges(await ToldDecision.ReadForTests(db), queued))
        {
            await InvitationStore.RestoreSentDecision(db.Candidates.Where(row => row.Id == id), told);
        }

        foreach (var (id, told) in ListChanges(await ToldDecision.ReadForInterviews(db), queued))
        {
            await db.LiveInterviews.Where(row => row.Id == id).ExecuteUpdateAsync(rows => rows
                .SetProperty(row => row.SentDecision, told.Decision)
                .SetProperty(row => row.DecisionMessage, told.Message)
                .SetProperty(row => row.DecisionSentAt, told.At)
                .SetProperty(row => row.DecisionEmailState, told.Email));
        }
    }

    private IEnumerable<(Guid Stage, ToldDecision Told)> ListChanges(
        Dictionary<Guid, ToldDecision.Stage> restored, HashSet<Guid> queued) =>
        from stage in restored.Values
        where !queued.Contains(stage.Id)
        let told = GetLastTold(stage, old.Decisions.GetValueOrDefault(stage.Id))
        where told != stage.Told
        select (stage.Id, told);

    /// <summary>A restore can't take back what a candidate was told, and a dropped email tells them nothing.</summary>
    private static ToldDecision GetLastTold(ToldDecision.Stage restored, ToldDecision.Stage? latest)
    {
        var inBackup = restored.Told.IsQueued ? ToldDecision.None : restored.Told;
        if (latest?.Told.At is null || restored.Told.At > latest.Told.At)
        {
            return inBackup;
        }

        // Undoing a change of decision must not put a message that was only posted back on the test page.
        var told = latest.Told.IsQueued ? inBackup : latest.Told;
        var wasTakenBack = told.Email != EmailState.Sent && told.Decision != latest.Decision;
        return wasTakenBack && told.Decision == restored.Decision ? ToldDecision.None : told;
    }
}
