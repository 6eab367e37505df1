using Interview.Data.Model;
using Interview.Mocks.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Sessions;

/// <summary>Finds out whether a user is in the middle of an exam, a hiring test, or an interview.</summary>
public sealed class TimedActivities(IDbContextFactory<InterviewDb> contexts, TimeProvider time)
{
    /// <summary>Whether a hiring test is running in the user's browser.</summary>
    public async Task<bool> IsInHiringTest(Guid user, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await QueryHiringTests(db, user).AnyAsync(cancel);
    }

    /// <summary>Whether one of the user's running exams has any version of a question.</summary>
    public async Task<bool> IsInRunningExam(Guid user, string questionId, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await QueryExams(db, user).AnyAsync(
            exam => db.SessionItems.Any(item => item.SessionId == exam.Id && item.QuestionId == questionId), cancel);
    }

    /// <summary>
    /// Whether the user takes part in an exam, a hiring test, a live interview, or a mock that started between two
    /// times, and hasn't ended.
    /// </summary>
    public async Task<bool> HasRunning(
        Guid user, DateTimeOffset startedAfter, DateTimeOffset startedBefore, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var sessions = QueryExams(db, user).Select(exam => exam.StartedAt)
            .Concat(QueryHiringTests(db, user).Select(test => test.StartedAt));
        var interviews = db.LiveInterviews
            .Where(row => row.StartedAt != null && row.EndedAt == null && row.CanceledAt == null)
            .Where(row => row.CreatedBy == user
                || db.PanelMembers.Any(member => member.InterviewId == row.Id && member.MemberId == user))
            .Select(row => row.StartedAt!.Value);
        var mocks = db.MockSessions
            .Where(row => row.CandidateId == user || row.InterviewerId == user)
            .Where(row => !db.MockEvents.Any(end => end.SessionId == row.Id && end.Kind == MockEventKind.Ended))
            .Join(db.MockEvents, row => row.Id, mockEvent => mockEvent.SessionId, (_, mockEvent) => mockEvent)
            .Where(mockEvent => mockEvent.Kind == MockEventKind.Started)
            .Select(mockEvent => mockEvent.At);
        return await HasStart(sessions) || await HasStart(interviews) || await HasStart(mocks);

        Task<bool> HasStart(IQueryable<DateTimeOffset> starts) =>
            starts.AnyAsync(start => start > startedAfter && start < startedBefore, cancel);
    }

    private IQueryable<SessionRow> QueryExams(InterviewDb db, Guid user) =>
        db.Sessions.WhereRunning(user, time.GetNow()).Where(session => session.Mode == QuizMode.Exam);

    /// <summary>A hiring test's session belongs to a learner of its own, so it's found through the candidate.</summary>
    private IQueryable<SessionRow> QueryHiringTests(InterviewDb db, Guid user)
    {
        var now = time.GetNow();
        return db.Candidates.Where(candidate => candidate.BrowserId == user)
            .Join(db.Sessions, candidate => candidate.SessionId, session => session.Id, (_, session) => session)
            .Where(session => session.FinishedAt == null && session.Deadline > now);
    }
}
