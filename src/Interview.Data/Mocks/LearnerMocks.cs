using Interview.Data.Drafts;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Model;
using Interview.Mocks.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Mocks;

/// <summary>Exports, deletes, and reassigns a learner's mock interview data.</summary>
internal static class LearnerMocks
{
    /// <summary>
    /// Queries the interviews in which a learner is the candidate. The learner owns them, regardless of the
    /// interviewer.
    /// </summary>
    public static IQueryable<MockSessionRow> QueryAsCandidate(InterviewDb db, Guid learner) =>
        db.MockSessions.Where(row => row.CandidateId == learner);

    /// <summary>Queries the documents that a learner can read in their interviews as the candidate.</summary>
    public static IQueryable<MockPaperRow> QueryDocuments(InterviewDb db, Guid learner) => db.MockPapers.Where(
        row => row.Paper != MockDocument.Private
            && QueryAsCandidate(db, learner).Select(sessionRow => sessionRow.Id).Contains(row.SessionId));

    /// <summary>Queries earlier document versions from a learner's interviews as the candidate.</summary>
    public static IQueryable<MockVersionRow> QueryVersions(InterviewDb db, Guid learner) =>
        db.MockVersions.Where(
            row => QueryAsCandidate(db, learner).Select(sessionRow => sessionRow.Id).Contains(row.SessionId));

    /// <summary>Queries the events that a learner can see in their interviews as the candidate.</summary>
    /// <remarks>The interviewer's grades are visible after the end.</remarks>
    public static IQueryable<MockEventRow> QueryEvents(InterviewDb db, Guid learner) =>
        from row in db.MockEvents
        where QueryAsCandidate(db, learner).Select(session => session.Id).Contains(row.SessionId)
            && (row.Kind != MockEventKind.Marked
                || row.By == MockRole.Candidate
                || db.MockEvents.Any(end => end.SessionId == row.SessionId && end.Kind == MockEventKind.Ended))
        select row;

    /// <summary>Queries a learner's messages, questions, and grades as the interviewer.</summary>
    public static IQueryable<MockEventRow> ListEventsAsInterviewer(InterviewDb db, Guid learner) =>
        db.MockEvents.Where(row => row.By == MockRole.Interviewer && QueryLedIds(db, learner).Contains(row.SessionId));

    /// <summary>Returns the notes that a learner took as the interviewer.</summary>
    public static IQueryable<MockPaperRow> ListPrivateNotes(InterviewDb db, Guid learner) =>
        db.MockPapers.Where(
            row => row.Paper == MockDocument.Private && QueryLedIds(db, learner).Contains(row.SessionId));

    /// <summary>Returns the notes that a learner took in hiring teams' frozen interviews, in the same form.</summary>
    public static IQueryable<MockPaperRow> ListFrozenPrivateNotes(InterviewDb db, Guid learner) =>
        FrozenInterviews.QueryOwn(db, learner).Select(row => new MockPaperRow
        {
            SessionId = row.Id,
            Paper = MockDocument.Private,
            Text = FrozenResult.Deserialize(row.FrozenReport!).PrivateNotes,
            Number = 0,
        });

    /// <summary>
    /// Removes a user and their private notes from the interviews that they conducted for a partner, and deletes teams'
    /// copies of their own. Notifies anyone in those rooms.
    /// </summary>
    public static async Task RemoveParticipant(InterviewDb db, Guid learner)
    {
        var conducted = db.MockSessions.Where(row => row.InterviewerId == learner);
        await MockSeats.NotifyRooms(db, conducted);
        await MockSeats.NotifyRooms(db, QueryAsCandidate(db, learner));
        await db.MockPapers
            .Where(
                row => row.Paper == MockDocument.Private
                    && conducted.Select(sessionRow => sessionRow.Id).Contains(row.SessionId))
            .ExecuteDeleteAsync();
        await conducted.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.InterviewerId, (Guid?)null));
        await FrozenInterviews.DeleteCopies(db, QueryAsCandidate(db, learner));
    }

    /// <summary>Deletes the interview that a query finds, with its drafts. Returns false if it finds none.</summary>
    public static async Task<bool> TryDelete(InterviewDb db, IQueryable<MockSessionRow> query)
    {
        var session = await query.SingleOrDefaultAsync();
        if (session is null)
        {
            return false;
        }

        await MockSeats.MarkParticipantsChanged(db, query);
        await FrozenInterviews.DeleteCopies(db, query);
        var deleted = await query.ExecuteDeleteAsync();
        if (deleted == 0)
        {
            return false;
        }

        var participants = db.Users.Where(user => user.Id == session.CandidateId || user.Id == session.InterviewerId);
        await FormDrafts.DeleteForSubject(db, participants.Select(user => user.Id), session.Id);
        return true;
    }

    /// <summary>Moves the interviews that a visitor conducted to an account.</summary>
    public static Task ReassignInterviewer(InterviewDb db, Guid visitor, Guid account) => db.MockSessions
        .Where(row => row.InterviewerId == visitor)
        .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.InterviewerId, account));

    private static IQueryable<Guid> QueryLedIds(InterviewDb db, Guid learner) =>
        db.MockSessions.Where(row => row.InterviewerId == learner).Select(row => row.Id);
}
