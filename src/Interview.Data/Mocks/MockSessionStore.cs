using System.Collections.Immutable;
using Interview.Data.Model;
using Interview.Mocks.Reports;
using Interview.Mocks.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Mocks;

/// <summary>Locks and loads mock interviews, and tracks their change numbers.</summary>
internal static class MockSessionStore
{
    /// <summary>Locks an interview until the transaction ends.</summary>
    public static Task Lock(InterviewDb db, Guid id) => LockRow(db.MockSessions, id);

    /// <summary>Locks an interview for a participant. Returns false if the user isn't one.</summary>
    public static async Task<bool> TryLock(InterviewDb db, Guid user, Guid id)
    {
        var locked = await LockRow(MockSeats.QueryForUser(db, user), id);
        return locked == 1;
    }

    /// <summary>Locks an interview and returns the user's view of it, or null if they aren't a participant.</summary>
    public static async Task<MockSession?> LockAndLoad(InterviewDb db, Guid user, Guid id)
    {
        if (!await TryLock(db, user, id))
        {
            return null;
        }

        return await Load(db, user, id, CancellationToken.None);
    }

    /// <summary>Returns a user's view of an interview, or null if they aren't a participant.</summary>
    public static async Task<MockSession?> Load(InterviewDb db, Guid user, Guid id, CancellationToken cancel)
    {
        var row = await MockSeats.QueryForUser(db, user).SingleOrDefaultAsync(row => row.Id == id, cancel);
        if (row is null)
        {
            return null;
        }

        var role = row.CandidateId == user ? MockRole.Candidate : MockRole.Interviewer;
        var eventRows = await db.MockEvents
            .Where(eventRow => eventRow.SessionId == row.Id)
            .OrderBy(eventRow => eventRow.Number)
            .ToListAsync(cancel);
        var events = eventRows.ConvertAll(eventRow => eventRow.ToEvent());
        await RemoveDeletedSwaps(db, events, cancel);
        var session = ToSession(row, role, events);
        var snapshots = await MockSnapshots.Load(db, [row], cancel);
        return session with
        {
            Events = [.. session.Events.Where(mockEvent => MockRules.CanSee(session, mockEvent))],
            Snapshot = snapshots.GetValueOrDefault(id),
        };
    }

    /// <summary>Lists a user's other sessions of a mock that ended or showed an answer.</summary>
    public static async Task<ImmutableArray<OtherSession>> ListOtherSessions(
        InterviewDb db, Guid user, string mock, Guid exceptId, CancellationToken cancel)
    {
        var events = await (
            from row in MockSeats.QueryForUser(db, user)
            join eventRow in db.MockEvents on row.Id equals eventRow.SessionId
            where row.Mock == mock && row.Id != exceptId
                && (eventRow.Kind == MockEventKind.Answered || eventRow.Kind == MockEventKind.Ended)
            select new { Session = row, Event = eventRow }).ToListAsync(cancel);
        var snapshots = await MockSnapshots.Load(db, events.Select(row => row.Session), cancel);
        var mockSessions = events.GroupBy(row => row.Session.Id, row => row.Event.ToEvent())
            .Select(session => new OtherSession(
                snapshots.GetValueOrDefault(session.Key),
                [.. session.OfType<PromptAnswered>().Select(answered => answered.Place)]));
        return [.. mockSessions];
    }

    /// <summary>Builds a session from these events, without filtering them by visibility.</summary>
    /// <param name="row">The interview.</param>
    /// <param name="role">The reader's role.</param>
    /// <param name="events">What happened, in order.</param>
    public static MockSession ToSession(MockSessionRow row, MockRole role, IEnumerable<MockEvent> events)
    {
        var hasBothSeats = row.CandidateId is not null && row.InterviewerId is not null;
        return new MockSession(
            row.Id,
            row.Mock,
            row.Level,
            row.Minutes,
            role,
            row.InviteKey,
            HasPartner: hasBothSeats,
            row.ScheduledFor,
            row.CreatedAt,
            row.ShareKey,
            [.. events])
        {
            Match = row.MatchId,
            FrozenReport = row.FrozenReport is { } json ? FrozenReport.Deserialize(json) : null,
        };
    }

    public static Task<int> GetLastChange(InterviewDb db, Guid id) =>
        db.MockSessions.Where(row => row.Id == id).Select(row => row.LastChange).SingleAsync();

    public static async Task SetLastChange(InterviewDb db, Guid id, int number)
    {
        await db.MockSessions.Where(row => row.Id == id)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.LastChange, number));
        await MockSeats.MarkParticipantsChanged(db, db.MockSessions.Where(row => row.Id == id));
        await db.PublishChange(id);
    }

    /// <summary>A swap whose session was deleted doesn't count, so the participants can swap again.</summary>
    private static async Task RemoveDeletedSwaps(InterviewDb db, List<MockEvent> events, CancellationToken cancel)
    {
        foreach (var swap in events.OfType<RolesSwapped>().ToList())
        {
            var next = swap.NextSession;
            if (!await db.MockSessions.AnyAsync(row => row.Id == next, cancel))
            {
                events.Remove(swap);
            }
        }
    }

    /// <summary>An update takes the row's lock even if it changes nothing.</summary>
    private static Task<int> LockRow(IQueryable<MockSessionRow> sessions, Guid id) => sessions
        .Where(row => row.Id == id)
        .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.LastChange, row => row.LastChange));
}
