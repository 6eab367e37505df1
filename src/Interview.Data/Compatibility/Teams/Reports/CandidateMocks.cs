using Interview.Data.Mocks;
using Interview.Data.Model;
using Interview.Data.Teams.Interviews;
using Interview.Data.Teams.Marking;
using Interview.Data.Teams.Members;
using Interview.Mocks.Rounds;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Reports;

/// <summary>Manages the mock rooms that earlier releases attached to candidates' reports.</summary>
public sealed class CandidateMocks
{
    private readonly TeamAuthorizer _authorizer;
    private readonly WrittenAnswers _written;

    internal CandidateMocks(TeamAuthorizer authorizer, WrittenAnswers written)
    {
        _authorizer = authorizer;
        _written = written;
    }

    /// <summary>Sets up an interview, in which the member interviews and the candidate joins by link.</summary>
    /// <param name="user">The interviewer.</param>
    /// <param name="mock">The slug of the mock interview in the bank.</param>
    /// <param name="level">The level of the job.</param>
    /// <param name="minutes">The duration in minutes.</param>
    /// <param name="scheduledFor">The scheduled start, or null to meet now.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    /// <returns>The id of the interview in the mock room.</returns>
    public Task<Guid?> Create(
        Guid user,
        Guid teamId,
        Guid candidate,
        string mock,
        InterviewLevel level,
        int minutes,
        DateTimeOffset? scheduledFor,
        CancellationToken cancel = default) =>
        _authorizer.Write(user, teamId, TeamRight.Review, async work =>
        {
            if (!await work.QueryCandidate(candidate).AnyAsync())
            {
                return (Guid?)null;
            }

            var id = Guid.CreateVersion7(work.Now);
            work.Db.MockSessions.Add(new MockSessionRow
            {
                Id = id,
                Mock = mock,
                Level = level,
                Minutes = minutes,
                InterviewerId = user,
                InviteKey = MockSessions.CreateKey(),
                ScheduledFor = scheduledFor,
                CreatedAt = work.Now,
                IsAssessed = true,
            });
            await Add(work, candidate, id);
            return id;
        }, cancel);

    /// <summary>Attaches a finished interview between the member and a candidate to the candidate's report.</summary>
    /// <param name="user">The interviewer.</param>
    /// <param name="session">The id of the interview in the mock room.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<TeamOutcome> Attach(
        Guid user, Guid teamId, Guid candidate, Guid session, CancellationToken cancel = default) =>
        _authorizer.Write(user, teamId, TeamRight.Review, async work =>
        {
            var db = work.Db;
            var candidateQuery = work.QueryCandidate(candidate);

            // The update locks the row until the transaction ends, so an interview is attached only once.
            var locked = await db.MockSessions
                .Where(row => row.Id == session && row.InterviewerId == user)
                .Where(row => candidateQuery.Any(candidateRow => candidateRow.BrowserId == row.CandidateId))
                .Where(row => db.MockEvents.Any(
                    eventRow => eventRow.SessionId == row.Id && eventRow.Kind == MockEventKind.Ended))
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.LastChange, row => row.LastChange));
            if (locked == 0)
            {
                return await candidateQuery.AnyAsync() ? TeamOutcome.InvalidInterview : TeamOutcome.NotFound;
            }

            if (await db.CandidateInterviews.AnyAsync(row => row.SessionId == session))
            {
                return TeamOutcome.AlreadyAttached;
            }

            await Add(work, candidate, session);
            return TeamOutcome.Succeeded;
        }, cancel);

    /// <summary>Replaces the interviewer's notes for the report.</summary>
    /// <param name="user">The interviewer.</param>
    /// <param name="session">The id of the interview in the mock room.</param>
    /// <param name="notes">The notes; may be empty.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<TeamOutcome> Annotate(
        Guid user,
        Guid teamId,
        Guid candidate,
        Guid session,
        string notes,
        CancellationToken cancel = default) =>
        _authorizer.Write(user, teamId, TeamRight.Review, async work =>
        {
            if (notes.Length > Scorecards.MaxNotesLength)
            {
                return TeamOutcome.NotesTooLong;
            }

            if (!await work.QueryCandidate(candidate).AnyAsync())
            {
                return TeamOutcome.NotFound;
            }

            var updated = await work.Db.CandidateInterviews
                .Where(row => row.CandidateId == candidate && row.SessionId == session && row.InterviewerId == user)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Notes, notes));
            return updated == 1 ? TeamOutcome.Succeeded : TeamOutcome.NotFound;
        }, cancel);

    /// <summary>
    /// Lists a candidate's interviews, oldest first. Others' are hidden while the member has grading to do.
    /// </summary>
    public Task<IReadOnlyList<CandidateMock>?> ListForCandidate(
        Guid user, Guid teamId, Guid candidate, CancellationToken cancel = default) =>
        _authorizer.Read<IReadOnlyList<CandidateMock>?>(user, teamId, TeamRight.Read, async work =>
        {
            var candidateQuery = work.QueryCandidate(candidate);
            if (!await candidateQuery.AnyAsync(cancel))
            {
                return null;
            }

            return await LoadInterviews(work, candidateQuery, cancel);
        }, cancel);

    /// <summary>
    /// Lists the interviews of an assessment's candidates, hiding other members' interviews with candidates whom the
    /// member still has to grade.
    /// </summary>
    public Task<IReadOnlyList<CandidateMock>?> ListForAssessment(
        Guid user, Guid teamId, Guid assessment, CancellationToken cancel = default) =>
        _authorizer.Read<IReadOnlyList<CandidateMock>?>(user, teamId, TeamRight.Read, async work =>
        {
            if (!await work.QueryAssessment(assessment).AnyAsync(cancel))
            {
                return null;
            }

            return await LoadInterviews(work, work.Db.Candidates.Where(row => row.AssessmentId == assessment), cancel);
        }, cancel);

    /// <summary>Loads the candidates' interviews, oldest first, as the viewer is allowed to see them.</summary>
    internal async Task<IReadOnlyList<CandidateMock>> LoadInterviews(
        TeamContext work, IQueryable<CandidateRow> candidates, CancellationToken cancel)
    {
        var db = work.Db;
        var visible = await QueryVisible(work, candidates, cancel);
        var rows = await (
            from interview in visible
            join session in db.MockSessions on interview.SessionId equals session.Id
            join candidate in db.Candidates on interview.CandidateId equals candidate.Id
            join assessment in db.Assessments on candidate.AssessmentId equals assessment.Id
            join team in db.Organizations on assessment.OrganizationId equals team.Id
            orderby interview.SessionId
            select new
            {
                Interview = interview,
                Session = session,
                By = db.Accounts.Where(account => account.Id == interview.InterviewerId)
                    .Select(account => account.Email)
                    .FirstOrDefault(),
                Host = new MockHost(team.Name, assessment.Terms.Title, assessment.Terms.KeepUntil),
            }).ToListAsync(cancel);
        var ids = rows.ConvertAll(row => row.Session.Id);
        var events = await LoadEvents(db, ids, cancel);
        var closed = await TeamOffboarding.QueryRevokedRooms(db).Where(id => ids.Contains(id)).ToHashSetAsync(cancel);
        var snapshots = await MockSnapshots.Load(db, rows.Select(row => row.Session), cancel);
        return rows.ConvertAll(row =>
        {
            var id = row.Session.Id;
            var host = row.Session.IsAssessed ? row.Host : null;

            // Read the session in the candidate's role, which leaves out the interviewer's private notes.
            var session = MockSessionStore.ToSession(
                row.Session, MockRole.Candidate, events[id], closed.Contains(id), host);
            return ToMock(work, row.Interview, session with { Snapshot = snapshots.GetValueOrDefault(id) }, row.By);
        });
    }

    /// <summary>
    /// Deletes the interviews that a team hosted with these candidates. One that was attached later stays with its two
    /// participants.
    /// </summary>
    internal static async Task DeleteTeamHosted(InterviewDb db, IQueryable<CandidateRow> candidates)
    {
        var rooms = db.MockSessions.Where(session => session.IsAssessed && db.CandidateInterviews.Any(
            row => row.SessionId == session.Id && candidates.Any(candidateRow => candidateRow.Id == row.CandidateId)));
        await MockSeats.NotifyRooms(db, rooms);
        await rooms.ExecuteDeleteAsync();
    }

    /// <summary>
    /// Returns the team hosting an interview, or null for a practice interview, even one attached to a report.
    /// </summary>
    internal static async Task<MockHost?> FindHost(InterviewDb db, MockSessionRow session, CancellationToken cancel)
    {
        if (!session.IsAssessed)
        {
            return null;
        }

        var hosts =
            from interview in db.CandidateInterviews
            where interview.SessionId == session.Id
            join candidate in db.Candidates on interview.CandidateId equals candidate.Id
            join assessment in db.Assessments on candidate.AssessmentId equals assessment.Id
            join team in db.Organizations on assessment.OrganizationId equals team.Id
            select new MockHost(team.Name, assessment.Terms.Title, assessment.Terms.KeepUntil)
            {
                Candidate = candidate.Name,
            };
        return await hosts.SingleOrDefaultAsync(cancel);
    }

    private static CandidateMock ToMock(
        TeamContext work, CandidateInterviewRow interview, MockSession session, string? interviewer) =>
        new(interview.CandidateId, session, interviewer, IsOwn: interview.InterviewerId == work.User, interview.Notes)
        {
            OpenerMarks = Openers.ParseGrades(interview.OpenerMarks),
        };

    /// <summary>
    /// Loads the interviews' events with the interviewer's grades. Candidates' self-assessments don't count.
    /// </summary>
    private static async Task<ILookup<Guid, MockEvent>> LoadEvents(
        InterviewDb db, List<Guid> sessions, CancellationToken cancel)
    {
        var rows = await db.MockEvents
            .Where(row => sessions.Contains(row.SessionId))
            .Where(row => row.Kind != MockEventKind.Marked || row.By == MockRole.Interviewer)
            .OrderBy(row => row.Number)
            .ToListAsync(cancel);
        return rows.ToLookup(
            row => row.SessionId, row => new MockEvent(row.Number, row.At, row.By, row.Kind, row.Text));
    }

    private async Task<IQueryable<CandidateInterviewRow>> QueryVisible(
        TeamContext work, IQueryable<CandidateRow> candidates, CancellationToken cancel)
    {
        var interviews = work.Db.CandidateInterviews;
        var hidden = await _written.ListBlindCandidates(
            work, candidates.Where(candidate => interviews.Any(row => row.CandidateId == candidate.Id)), cancel);
        return interviews
            .Where(row => candidates.Any(candidate => candidate.Id == row.CandidateId))
            .Where(row => row.InterviewerId == work.User || !hidden.Contains(row.CandidateId));
    }

    private static Task Add(TeamContext work, Guid candidate, Guid session)
    {
        work.Db.CandidateInterviews.Add(new CandidateInterviewRow
        {
            CandidateId = candidate,
            SessionId = session,
            InterviewerId = work.User,
        });
        return work.WriteAuditEntry(TeamAction.AddedInterview, candidate);
    }
}
