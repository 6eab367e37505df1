using Interview.Data.Mocks;
using Interview.Data.Model;
using Interview.Mocks.Conversation;
using Interview.Mocks.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Partners;

/// <summary>Manages a match's mock interviews: one for each participant who is interviewed.</summary>
internal static class MatchSessions
{
    /// <summary>What the app says when it becomes the interviewer.</summary>
    private static readonly RemarkMade TakeoverRemark = new(new Cue(CueKind.Talk), "Your partner's gone.");

    /// <summary>Lists the sessions created so far for a match, in order.</summary>
    public static async Task<List<MatchSession>> ListForMatch(InterviewDb db, MatchRow match)
    {
        // The user who asks first is the candidate of the second session.
        var seats = match.Seats.Where(seat => seat.SessionId is not null).OrderBy(seat => seat.AsksFirst).ToList();
        if (seats.Count == 0)
        {
            return [];
        }

        var ids = seats.ConvertAll(seat => seat.SessionId!.Value);
        var sessions = await db.MockSessions
            .Where(row => ids.Contains(row.Id))
            .Select(row => new
            {
                row.Id,
                IsStarted = db.MockEvents.Any(
                    eventRow => eventRow.SessionId == row.Id && eventRow.Kind == MockEventKind.Started),
                IsEnded =
                    db.MockEvents.Any(eventRow => eventRow.SessionId == row.Id && eventRow.Kind == MockEventKind.Ended),
                IsAlone = row.InviteKey == null,
            })
            .ToListAsync();
        return
        [
            .. from seat in seats
               join mockSession in sessions on seat.SessionId equals mockSession.Id
               select new MatchSession(
                   mockSession.Id, seat, mockSession.IsStarted, mockSession.IsEnded, mockSession.IsAlone),
        ];
    }

    /// <summary>Returns the first session that hasn't ended, or null.</summary>
    public static async Task<MatchSession?> FindCurrent(InterviewDb db, MatchRow match)
    {
        var sessions = await ListForMatch(db, match);
        return sessions.Find(mockSession => !mockSession.IsEnded);
    }

    /// <summary>Assigns a user's seats. The clock can start once both users have theirs.</summary>
    public static async Task AssignSeats(MatchContext context, MatchSeatRow seat, int minutes)
    {
        var db = context.Db;
        foreach (var candidate in seat.Match.Seats.Where(seatRow => seatRow is { Mock: not null, SessionId: null }))
        {
            candidate.SessionId = Guid.CreateVersion7(context.Now);
            db.MockSessions.Add(new MockSessionRow
            {
                Id = candidate.SessionId.Value,
                Mock = candidate.Mock!,
                Level = candidate.Level,
                Minutes = minutes,
                InviteKey = MockSessions.CreateKey(),
                MatchId = seat.MatchId,
                CreatedAt = context.Now,
            });
        }

        await db.SaveChangesAsync();
        var user = seat.UserId;
        var ownSession = seat.SessionId;
        var partnerSession = seat.Other?.SessionId;
        await db.MockSessions.Where(row => row.Id == ownSession).ExecuteUpdateAsync(rows =>
            rows.SetProperty(row => row.CandidateId, user).SetProperty(row => row.Minutes, minutes));
        await db.MockSessions.Where(row => row.Id == partnerSession).ExecuteUpdateAsync(rows =>
            rows.SetProperty(row => row.InterviewerId, user).SetProperty(row => row.Minutes, minutes));
        await NotifyRooms(db, seat.Match);
    }

    /// <summary>Notifies a match's open rooms to refresh it.</summary>
    public static Task NotifyRooms(InterviewDb db, MatchRow match)
    {
        var ids = match.Seats.ConvertAll(seat => seat.SessionId ?? Guid.Empty);
        return MockSeats.NotifyRooms(db, db.MockSessions.Where(row => ids.Contains(row.Id)));
    }

    /// <summary>Pauses or resumes a session's clock, unless it's already in that state.</summary>
    public static Task SetClock(MatchContext context, MatchSession mockSession, Guid by, bool runs)
    {
        MockEvent change = runs ? new ClockResumed() : new ClockPaused(PauseReason.Absence);
        return MockEventStore.Add(context.Db, by, mockSession.Id, change, context.Now);
    }

    /// <summary>Determines whether the last pause was the app's, rather than the interviewer's own.</summary>
    public static async Task<bool> WasPausedForAbsence(InterviewDb db, MatchSession mockSession)
    {
        var lastPause = await db.MockEvents
            .Where(row => row.SessionId == mockSession.Id && row.Kind == MockEventKind.Paused)
            .OrderByDescending(row => row.Number)
            .FirstOrDefaultAsync();
        return lastPause?.ToEvent() is ClockPaused { Reason: PauseReason.Absence };
    }

    /// <summary>
    /// Hands a running session to the built-in interviewer, at the same point and with the same documents. A session
    /// that
    /// hasn't started is deleted. The clock runs only if the candidate is present.
    /// </summary>
    public static async Task ConvertToSolo(MatchContext context, MatchRow match, MatchSeatRow? stays)
    {
        var db = context.Db;
        await NotifyRooms(db, match);
        var sessions = await ListForMatch(db, match);
        foreach (var mockSession in sessions.Where(mockSession => mockSession is { IsEnded: false, IsAlone: false }))
        {
            var session = db.MockSessions.Where(row => row.Id == mockSession.Id);
            if (!mockSession.IsStarted)
            {
                await session.ExecuteDeleteAsync();
                continue;
            }

            await db.MockPapers.Where(row => row.SessionId == mockSession.Id && row.Paper == MockDocument.Private)
                .ExecuteDeleteAsync();
            await session.ExecuteUpdateAsync(rows => rows
                .SetProperty(row => row.InviteKey, (string?)null)
                .SetProperty(row => row.InterviewerId, (Guid?)null)
                .SetProperty(row => row.MatchId, (Guid?)null));
            var candidate = mockSession.Candidate.UserId;
            await SetClock(context, mockSession, candidate, runs: mockSession.Candidate == stays);
            await MockEventStore.Add(db, candidate, mockSession.Id, TakeoverRemark, context.Now);
        }
    }
}
