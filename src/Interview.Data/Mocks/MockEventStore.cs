using System.Collections.Immutable;
using Interview.Data.Model;
using Interview.Mocks.Sessions;

namespace Interview.Data.Mocks;

/// <summary>Validates and appends a mock interview's events within the caller's transaction.</summary>
internal static class MockEventStore
{
    /// <summary>Locks the interview, and appends an event.</summary>
    public static async Task<Result<Done>> Add(
        InterviewDb db, Guid user, Guid id, MockEvent next, DateTimeOffset now)
    {
        var session = await MockSessionStore.LockAndLoad(db, user, id);
        if (session is null)
        {
            return MockRefusal.Missing;
        }

        return await Append(db, session, [next], now);
    }

    /// <summary>Appends all events, or none if any isn't allowed. The caller must hold the lock.</summary>
    public static async Task<Result<Done>> Append(
        InterviewDb db, MockSession session, ImmutableArray<MockEvent> events, DateTimeOffset now)
    {
        var number = await MockSessionStore.GetLastChange(db, session.Id);
        var rows = new List<MockEventRow>();
        foreach (var next in events)
        {
            if (MockRules.FindRefusal(session, next) is { } refusal)
            {
                return refusal;
            }

            number++;
            var mockEvent = next with { Number = number, At = now };
            session = session with { Events = session.Events.Add(mockEvent) };
            rows.Add(MockEventRow.Of(session.Id, mockEvent));
        }

        db.MockEvents.AddRange(rows);
        await db.SaveChangesAsync();
        await MockSessionStore.SetLastChange(db, session.Id, number);
        return new Done();
    }
}
