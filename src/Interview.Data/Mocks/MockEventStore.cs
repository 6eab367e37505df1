using System.Collections.Immutable;
using Interview.Data.Model;
using Interview.Mocks.Sessions;

namespace Interview.Data.Mocks;

/// <summary>Validates and appends a mock interview's events within the caller's transaction.</summary>
internal static class MockEventStore
{
    /// <summary>Locks the interview, and appends an event.</summary>
    public static async Task<MockOutcome> Add(
        InterviewDb db, Guid user, Guid id, NewMockEvent next, DateTimeOffset now)
    {
        var session = await MockSessionStore.LockAndLoad(db, user, id);
        if (session is null)
        {
            return MockOutcome.NotFound;
        }

        return await Append(db, session, [next], now);
    }

    /// <summary>Appends all events, or none if any isn't allowed. The caller must hold the lock.</summary>
    public static async Task<MockOutcome> Append(
        InterviewDb db, MockSession session, ImmutableArray<NewMockEvent> events, DateTimeOffset now)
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
            var mockEvent = new MockEvent(number, now, next.By, next.Kind, next.Text);
            session = session with { Events = session.Events.Add(mockEvent) };
            rows.Add(new MockEventRow
            {
                SessionId = session.Id,
                Number = number,
                At = now,
                By = next.By,
                Kind = next.Kind,
                Text = next.Text,
            });
        }

        db.MockEvents.AddRange(rows);
        await db.SaveChangesAsync();
        await MockSessionStore.SetLastChange(db, session.Id, number);
        return MockOutcome.Succeeded;
    }
}
