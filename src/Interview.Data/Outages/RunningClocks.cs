using Interview.Data.Hiring.Assessing;
using Interview.Data.Live;
using Interview.Data.Mocks;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Outages;

/// <summary>Determines whether an outage could cost anyone time, so that the heartbeat has to be written.</summary>
public sealed class RunningClocks(IDbContextFactory<InterviewDb> contexts, ChangeNotifier changes, TimeProvider time)
{
    /// <summary>An invitation has days to run, so it's enough to know the hour in which an outage began.</summary>
    private static readonly TimeSpan InvitationInterval = TimeSpan.FromHours(1);

    private static readonly TimeSpan MockScanInterval = TimeSpan.FromSeconds(30);

    private volatile MockScan? _lastScan;

    /// <summary>Queries the sessions whose clock hadn't stopped by a given time.</summary>
    internal static IQueryable<SessionRow> QuerySessions(InterviewDb db, DateTimeOffset at) =>
        db.Sessions.Where(row => row.FinishedAt == null && row.Deadline > at);

    /// <summary>Determines whether a clock runs, or has run out since the last heartbeat.</summary>
    /// <remarks>One more heartbeat after a deadline keeps the next start from taking the rest for an outage.</remarks>
    internal async Task<bool> NeedHeartbeat(DateTimeOffset lastBeat, CancellationToken cancel)
    {
        // The clock may have gone back.
        var now = time.GetNow();
        var since = lastBeat < now ? lastBeat : now;
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await QuerySessions(db, since).AnyAsync(cancel)
            || await HasInvitationDue(db, since, now, cancel)
            || await HasRunningMock(db, since, cancel);
    }

    private static Task<bool> HasInvitationDue(
        InterviewDb db, DateTimeOffset since, DateTimeOffset now, CancellationToken cancel)
    {
        // An expiry can be published before the heartbeat that has to follow it.
        var unstarted = db.Candidates
            .Where(row => row.PublishedStatus == InvitationStatus.Invited
                || row.PublishedStatus == InvitationStatus.Undelivered
                || row.PublishedStatus == InvitationStatus.Expired)
            .Where(row => row.Deadline > since);
        if (now - since >= InvitationInterval)
        {
            return unstarted.AnyAsync(cancel);
        }

        var soon = now + SiteHeartbeat.MinOutage;
        return unstarted.AnyAsync(row => row.Deadline <= soon, cancel);
    }

    /// <summary>
    /// The query reads every session's events, so its result is reused. A clock can only start with a published change.
    /// </summary>
    private async Task<bool> HasRunningMock(InterviewDb db, DateTimeOffset since, CancellationToken cancel)
    {
        var changeCount = changes.PublishedCount;
        if (_lastScan is { } last)
        {
            var isCurrent = last.IsRunning
                ? time.GetElapsedTime(last.Timestamp) < MockScanInterval
                : last.ChangeCount == changeCount;
            if (isCurrent)
            {
                return last.IsRunning;
            }
        }

        var isRunning = await MockOutages.IsAnyRunning(db, since, cancel);
        _lastScan = new MockScan(isRunning, changeCount, time.GetTimestamp());
        return isRunning;
    }

    private sealed record MockScan(bool IsRunning, long ChangeCount, long Timestamp);
}
