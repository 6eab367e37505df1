using Interview.Data.Model;
using Interview.Data.Outages;
using Interview.Mocks.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Mocks;

/// <summary>Records an outage as a pause in the mock sessions that it interrupted.</summary>
internal static class MockOutages
{
    /// <summary>The idle time after which a session counts as abandoned.</summary>
    private static readonly TimeSpan MaxIdleTime = TimeSpan.FromHours(1);

    private static readonly List<MockEventKind> ClockEvents =
        [MockEventKind.Started, MockEventKind.Paused, MockEventKind.Resumed, MockEventKind.Ended];

    /// <summary>Determines whether a session's clock runs, and the session wasn't abandoned by a given time.</summary>
    public static Task<bool> IsAnyRunning(InterviewDb db, DateTimeOffset at, CancellationToken cancel)
    {
        return QueryActivity(db, at - MaxIdleTime).Select(row => row.SessionId).Distinct()
            .Select(id => db.MockEvents.Where(row => row.SessionId == id && ClockEvents.Contains(row.Kind))
                .OrderByDescending(row => row.Number)
                .Select(row => (MockEventKind?)row.Kind)
                .FirstOrDefault())
            .AnyAsync(kind => kind == MockEventKind.Started || kind == MockEventKind.Resumed, cancel);
    }

    public static async Task Compensate(InterviewDb db, DateTimeOffset start, DateTimeOffset end)
    {
        var active = QueryActivity(db, start - MaxIdleTime);
        foreach (var id in await active.Select(row => row.SessionId).Distinct().ToListAsync())
        {
            await MockSessionStore.Lock(db, id);
            var events = await db.MockEvents.Where(row => row.SessionId == id)
                .Where(row => ClockEvents.Contains(row.Kind) || row.Kind == MockEventKind.Stage)
                .OrderBy(row => row.Number)
                .ToListAsync();
            var lastClockEvent = events.FindLast(row => ClockEvents.Contains(row.Kind));
            if (lastClockEvent?.Kind is not (MockEventKind.Started or MockEventKind.Resumed))
            {
                continue;
            }

            // A session that began or was picked up after the last heartbeat shows that the site was up until then.
            var activeSince = await active.Where(row => row.SessionId == id).MinAsync(row => row.At);
            var pausedAt = new[] { start, activeSince, events[^1].At }.Max();
            if (end - pausedAt >= SiteHeartbeat.MinOutage)
            {
                await AddPause(db, id, pausedAt, end);
            }
        }
    }

    /// <summary>Leaves out the events that stand for an outage, which don't show that anyone is there.</summary>
    private static IQueryable<MockEventRow> QueryActivity(InterviewDb db, DateTimeOffset since) => db.MockEvents.Where(
        row => row.At > since && !(ClockEvents.Contains(row.Kind) && row.Text == MockEventFormat.OutageText));

    private static async Task AddPause(InterviewDb db, Guid session, DateTimeOffset start, DateTimeOffset end)
    {
        var number = await MockSessionStore.GetLastChange(db, session);
        var paused = new ClockPaused(PauseReason.Outage) { Number = number + 1, At = start };
        var resumed = new ClockResumed(IsAfterOutage: true) { Number = number + 2, At = end };
        db.MockEvents.AddRange(MockEventRow.Of(session, paused), MockEventRow.Of(session, resumed));
        await db.SaveChangesAsync();
        await MockSessionStore.SetLastChange(db, session, number + 2);
    }
}
