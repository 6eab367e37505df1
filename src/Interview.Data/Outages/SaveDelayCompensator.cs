using Interview.Data.Hiring.Assessing;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Outages;

/// <summary>Gives the time of this node's save delays back to their sessions. Repeating a call is harmless.</summary>
public sealed class SaveDelayCompensator(
    SaveDelayLog delays, ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts, TimeProvider time)
{
    /// <summary>A deadline is extended this long before it's reached, so that other nodes never see it pass.</summary>
    private static readonly TimeSpan DeadlineMargin = TimeSpan.FromSeconds(10);

    /// <summary>Gives a session back the time that it lost to delays that have ended.</summary>
    internal async Task CompensateEnded(Guid session, CancellationToken cancel)
    {
        foreach (var delay in delays.ListEnded(session))
        {
            await transactions.Run(db => Compensate(db, delay), cancel);
            delays.Remove(delay);
        }
    }

    /// <summary>Gives back everything that a session is owed so far, if its deadline is near or has passed.</summary>
    /// <remarks>Doing that earlier would add writes to a struggling database, and entries to the audit log.</remarks>
    internal async Task CompensateDue(Guid session, CancellationToken cancel)
    {
        var isOwedTime = delays.FindOngoing(session) is not null || delays.ListEnded(session).Count > 0;
        if (isOwedTime && await IsDeadlineNear(session, cancel))
        {
            await CompensateAll(session, cancel);
        }
    }

    /// <summary>Gives back everything that a session is owed so far.</summary>
    internal async Task CompensateAll(Guid session, CancellationToken cancel)
    {
        await CompensateEnded(session, cancel);
        if (delays.FindOngoing(session) is { } delay)
        {
            await transactions.Run(db => Compensate(db, delay), cancel);
        }
    }

    /// <summary>Ends a delay at the first answer that another node saved, because work continued there.</summary>
    private static async Task<TimeRange> FindLostTime(InterviewDb db, SaveDelay delay)
    {
        var savedElsewhere = await db.Attempts
            .Where(row => row.SessionId == delay.Session && row.At > delay.Range.Start && row.At < delay.LastTriedAt)
            .OrderBy(row => row.At)
            .Select(row => (DateTimeOffset?)row.At)
            .FirstOrDefaultAsync();
        return delay.Range with { End = savedElsewhere ?? delay.Range.End };
    }

    private async Task<bool> IsDeadlineNear(Guid session, CancellationToken cancel)
    {
        var soon = time.GetNow() + DeadlineMargin;
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await db.Sessions.AnyAsync(row => row.Id == session && row.Deadline <= soon, cancel);
    }

    private async Task Compensate(InterviewDb db, SaveDelay delay)
    {
        await db.LockSession(delay.Session);
        var outage = await FindLostTime(db, delay);
        var candidates = db.Candidates.Where(row => row.SessionId == delay.Session);
        if (!await candidates.AnyAsync())
        {
            await OutageCompensation.ApplyToExam(db, delay.Session, outage);
            return;
        }

        // A team that has reopened the attempt since has already chosen how much time is fair.
        var wasReopened = await db.Evidence.AnyAsync(row => row.Kind == EvidenceKind.Reopened
            && row.At > outage.Start
            && candidates.Any(candidate => candidate.Id == row.CandidateId));
        if (!wasReopened)
        {
            await InvitationStore.Apply(
                db, candidates, time.GetNow(), invitation => invitation.CompensateForOutage(outage));
        }
    }
}
