using Interview.Data.Backups;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Mocks;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Outages;

/// <summary>Detects when no node could save answers, and gives that time back to every running clock.</summary>
/// <remarks>
/// While a clock runs, all nodes update one row. A gap between updates means that the app or the database was down,
/// whatever the cause. Browsers have no say in it, so going offline gains a candidate nothing. An idle site leaves a
/// gap, too, but no clock gets time from before it started.
/// </remarks>
public sealed class SiteHeartbeat(
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    SaveDelayCompensator saveDelays,
    RunningClocks clocks,
    TimeProvider time)
{
    internal static readonly TimeSpan Interval = TimeSpan.FromSeconds(3);

    /// <summary>The shortest gap that counts as an outage.</summary>
    internal static readonly TimeSpan MinOutage = TimeSpan.FromSeconds(10);

    private volatile OwnBeat? _lastBeat;

    /// <summary>Whether this process serves the site. A command's silence isn't an outage.</summary>
    public bool IsEnabled { get; set; }

    /// <summary>Records that the site is up. Afterward, no gap can move a deadline that has passed.</summary>
    internal async Task Beat(CancellationToken cancel)
    {
        if (IsEnabled)
        {
            var timestamp = time.GetTimestamp();
            var at = await transactions.Run(Write, cancel);
            _lastBeat = new OwnBeat(at, timestamp);
        }
    }

    /// <summary>Does what <see cref="Beat"/> does, but writes nothing if no clock runs.</summary>
    internal async Task BeatIfNeeded(CancellationToken cancel)
    {
        var timestamp = time.GetTimestamp();
        if (_lastBeat is not { } last || await clocks.NeedHeartbeat(last.At, cancel))
        {
            await Beat(cancel);
            return;
        }

        // A request may have written a heartbeat meanwhile.
        Interlocked.CompareExchange(ref _lastBeat, last with { Timestamp = timestamp }, last);
    }

    /// <summary>Gives back any time that a session is owed. Call it before treating the session as expired.</summary>
    /// <remarks>After an outage, requests can reach the database before the next regular heartbeat does.</remarks>
    internal async Task ConfirmDeadline(Guid? session, CancellationToken cancel)
    {
        if (session is null)
        {
            return;
        }

        await saveDelays.CompensateDue(session.Value, cancel);
        var lastBeat = _lastBeat?.At ?? DateTimeOffset.UnixEpoch;
        var now = time.GetNow();
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var running = RunningClocks.QuerySessions(db, lastBeat);
        if (await running.AnyAsync(row => row.Id == session && row.Deadline <= now, cancel))
        {
            await Beat(cancel);
        }
    }

    /// <summary>
    /// Detects a restore, because a backup's age isn't an outage: its running attempts have since continued.
    /// </summary>
    private static async Task<bool> WasRestoredSince(InterviewDb db, DateTimeOffset at) =>
        await RestoreLog.GetLastTime(db, CancellationToken.None) > at;

    private static async Task Compensate(InterviewDb db, DateTimeOffset start, DateTimeOffset end)
    {
        var outage = new TimeRange(start, end);
        var running = RunningClocks.QuerySessions(db, start);
        var ids = running.Select(session => (Guid?)session.Id);
        var affected =
            db.Candidates.Where(row => ids.Contains(row.SessionId) || (row.Deadline > start && row.Deadline <= end));
        await InvitationChanges.Apply(
            db,
            affected,
            end,
            () => InvitationStore.Apply(db, affected, end, invitation => invitation.CompensateForOutage(outage)));
        await MockOutages.Compensate(db, start, end);

        var exams = running.Where(row => !db.Candidates.Any(candidate => candidate.SessionId == row.Id));
        foreach (var id in await exams.Select(row => row.Id).ToListAsync())
        {
            await OutageCompensation.ApplyToExam(db, id, outage);
        }
    }

    private async Task<DateTimeOffset> Write(InterviewDb db)
    {
        await db.LockHeartbeat();
        var last = await db.Heartbeats.SingleOrDefaultAsync();
        var databaseTime = await GetDatabaseTime(db);
        var now = time.GetNow();
        if (last is null)
        {
            db.Heartbeats.Add(new HeartbeatRow { Id = Guid.CreateVersion7(now), At = databaseTime });
            await db.SaveChangesAsync();
            return now;
        }

        // While this node knew itself to be up, a gap only means that it was idle, or that the wall clock jumped.
        var gap = databaseTime - last.At;
        if (_lastBeat is { } ownBeat)
        {
            var silence = time.GetElapsedTime(ownBeat.Timestamp);
            if (silence < gap)
            {
                // Stored times have whole milliseconds.
                gap = TimeSpan.FromMilliseconds((long)silence.TotalMilliseconds);
            }
        }

        if (gap >= MinOutage && !await WasRestoredSince(db, last.At))
        {
            await Compensate(db, now - gap, now);

            // Read the clock again, so that the time spent compensating doesn't look like the next outage.
            databaseTime = await GetDatabaseTime(db);
        }

        await db.Heartbeats.ExecuteUpdateAsync(set => set.SetProperty(row => row.At, databaseTime));
        return now;
    }

    private async Task<DateTimeOffset> GetDatabaseTime(InterviewDb db)
    {
        var now = await db.GetServerTime(CancellationToken.None) ?? time.GetNow();
        return DateTimeOffset.FromUnixTimeMilliseconds(now.ToUnixTimeMilliseconds());
    }

    /// <summary>This node's last heartbeat.</summary>
    /// <param name="At">When it was written.</param>
    /// <param name="Timestamp">When the node last wrote one, or found that none was needed.</param>
    private sealed record OwnBeat(DateTimeOffset At, long Timestamp);
}
