using Interview.Data.Model;
using Interview.Mocks.Rounds;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Mocks;

/// <summary>Records an outage as a pause in the mock rounds that it interrupted.</summary>
internal static class MockOutages
{
    /// <summary>The idle time after which a round counts as abandoned.</summary>
    private static readonly TimeSpan MaxIdleTime = TimeSpan.FromHours(1);

    private static readonly List<MockEventKind> ClockEvents =
        [MockEventKind.Started, MockEventKind.Paused, MockEventKind.Resumed, MockEventKind.Ended];

    public static async Task Compensate(InterviewDb db, DateTimeOffset start, DateTimeOffset end)
    {
        var since = start - MaxIdleTime;
        var active = db.MockEvents.Where(row => row.At > since && row.Kind != MockEventKind.Resumed);
        foreach (var id in await active.Select(row => row.SessionId).Distinct().ToListAsync())
        {
            await MockSessionStore.Lock(db, id);
            var events = await db.MockEvents.Where(row => row.SessionId == id)
                .Where(row => ClockEvents.Contains(row.Kind) || row.Kind == MockEventKind.Stage)
                .OrderBy(row => row.Number)
                .ToListAsync();
            var lastClockEvent = events.FindLast(row => ClockEvents.Contains(row.Kind));
            if (lastClockEvent?.Kind is MockEventKind.Started or MockEventKind.Resumed)
            {
                var number = await MockSessionStore.GetLastChange(db, id);
                var lastEventAt = events[^1].At;
                var pausedAt = lastEventAt > start ? lastEventAt : start;
                db.MockEvents.Add(CreateEvent(id, number + 1, MockEventKind.Paused, pausedAt));
                db.MockEvents.Add(CreateEvent(id, number + 2, MockEventKind.Resumed, end));
                await db.SaveChangesAsync();
                await MockSessionStore.SetLastChange(db, id, number + 2);
            }
        }
    }

    private static MockEventRow CreateEvent(Guid round, int number, MockEventKind kind, DateTimeOffset at) =>
        new() { SessionId = round, Number = number, At = at, By = MockRole.Interviewer, Kind = kind, Text = "" };
}
