using Interview.Data.Model;
using Interview.Mocks.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Mocks;

/// <summary>Queries the mock interviews that a user participates in or can join.</summary>
internal static class MockSeats
{
    /// <summary>
    /// Queries the interviews in which a user has a seat. No lookup for that user returns any others.
    /// </summary>
    public static IQueryable<MockSessionRow> QueryForUser(InterviewDb db, Guid user) =>
        db.MockSessions.Where(row => row.CandidateId == user || row.InterviewerId == user);

    /// <summary>
    /// Queries the interview that an invitation link points to, if it hasn't ended and has an open seat.
    /// </summary>
    public static IQueryable<MockSessionRow> QueryJoinable(InterviewDb db, string inviteKey) =>
        db.MockSessions.Where(row => row.InviteKey == inviteKey
            && row.MatchId == null
            && (row.CandidateId == null || row.InterviewerId == null)
            && !db.MockEvents.Any(eventRow => eventRow.SessionId == row.Id && eventRow.Kind == MockEventKind.Ended));

    /// <summary>Notifies the interviews' open pages to refresh their participants.</summary>
    public static async Task NotifyRooms(InterviewDb db, IQueryable<MockSessionRow> sessions)
    {
        await MarkParticipantsChanged(db, sessions);

        // Solo sessions have no subscribers.
        var partnerSessions = sessions.Where(row => row.InviteKey != null);
        await partnerSessions.ExecuteUpdateAsync(
            rows => rows.SetProperty(row => row.LastChange, row => row.LastChange + 1));
        foreach (var id in await partnerSessions.Select(row => row.Id).ToListAsync())
        {
            await db.PublishChange(id);
        }
    }

    /// <summary>Changes the revision of everyone who has a seat in these interviews.</summary>
    public static async Task MarkParticipantsChanged(InterviewDb db, IQueryable<MockSessionRow> sessions)
    {
        var seats = await sessions.Select(row => new { row.CandidateId, row.InterviewerId }).ToListAsync();
        foreach (var user in seats.SelectMany(row => new[] { row.CandidateId, row.InterviewerId }).OfType<Guid>())
        {
            db.MarkLearnerChanged(user);
        }
    }
}
