using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Interview.Data.Outages;
using Interview.Data.Sessions;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Assessing;

/// <summary>Starts and resumes candidates' attempts. Each is bound to the browser that last claimed it.</summary>
public sealed class AssessmentSeats(
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    TimeProvider time,
    CandidateQuestionSelector questions,
    SiteHeartbeat heartbeat)
{
    private const int MaxEvidenceEntries = 2000;

    /// <summary>Starts the attempt with the extra time that the candidate chose, unless the team gave more.</summary>
    /// <remarks>Repeating it in the same browser changes nothing.</remarks>
    /// <returns>The candidate's ID.</returns>
    public async Task<Result<Guid>> Start(
        string key, Guid browser, int extraMinutes, CancellationToken cancel = default)
    {
        await using var reader = await contexts.CreateDbContextAsync(cancel);
        var assessment = await reader.QueryCandidateByLink(key)
            .Join(reader.Assessments, row => row.AssessmentId, row => row.Id, (_, row) => row)
            .SingleOrDefaultAsync(cancel);
        if (assessment is null)
        {
            return new Refusal.NotFound();
        }

        // Draw before the transaction, because a write blocks other writers.
        var plannedQuestions = await questions.Draw(reader, assessment, cancel);
        var started = await transactions.Run(async db =>
        {
            var result = await ApplyInBrowser(db, key, StartUnlessUpdated);
            if (result is Invitation { Session: { } session } changed
                && !await db.Sessions.AnyAsync(row => row.Id == session.Id))
            {
                db.Users.Add(new UserRow { Id = session.UserId, CreatedAt = session.StartedAt });
                await SessionStarter.Write(db, session, plannedQuestions);
                await SignUpProofs.ProveByEmailedLink(db, assessment.TeamId, changed);
            }

            return result.Map(invitation => invitation.Row.Id);
        }, cancel);

        // If the test was updated after the draw, draw again.
        return started is TeamRefusal.EditConflict ? await Start(key, browser, extraMinutes, cancel) : started;

        Result<Invitation> StartUnlessUpdated(Invitation invitation) =>
            invitation.SetVersion == assessment.GetCurrentVersion()
                ? invitation.Start(browser, extraMinutes)
                : new TeamRefusal.EditConflict();
    }

    /// <summary>Continues a running or reopened attempt in this browser, and locks out the previous browser.</summary>
    /// <returns>The candidate's ID.</returns>
    public async Task<Result<Guid>> Continue(string key, Guid browser, CancellationToken cancel = default)
    {
        // Record any outage that has just ended first, so that its time isn't added to the restarted clock.
        await heartbeat.Beat(cancel);
        var result = await transactions.Run(
            db => ApplyInBrowser(db, key, invitation => invitation.Continue(browser)), cancel);
        return result.Map(invitation => invitation.Row.Id);
    }

    /// <summary>Returns a candidate's attempt if it's running in this browser; otherwise, null.</summary>
    public async Task<Seat?> Find(Guid browser, Guid candidate, CancellationToken cancel = default)
    {
        var now = time.GetNow();
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var row = await db.Candidates.SingleOrDefaultAsync(
            row => row.Id == candidate && row.BrowserId == browser, cancel);
        if (row is { LearnerId: { } learner, SessionId: { } session }
            && await db.Sessions.WhereRunning(learner, now).AnyAsync(sessionRow => sessionRow.Id == session, cancel))
        {
            return new Seat(learner, session);
        }

        return null;
    }

    /// <summary>Gets an attempt's clock, or null if the attempt has moved to another browser or was deleted.</summary>
    public async Task<AttemptClock?> FindClock(Seat seat, AttemptClock? known, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var deadline = await db.Sessions.Where(row => row.Id == seat.Session && row.UserId == seat.Learner)
            .Select(row => row.Deadline)
            .SingleOrDefaultAsync(cancel);
        if (deadline is null)
        {
            return null;
        }

        if (deadline == known?.Deadline)
        {
            return known;
        }

        var changes =
            from candidate in db.Candidates
            join row in db.Evidence on candidate.Id equals row.CandidateId
            where candidate.SessionId == seat.Session && Evidence.ClockChanges.Contains(row.Kind)
            orderby row.Id descending
            select new Evidence(row.At, row.Kind, row.Size);
        return new AttemptClock(deadline, await changes.FirstOrDefaultAsync(cancel));
    }

    /// <summary>
    /// Records a focus or paste event, if the terms allow it and the attempt is running in this browser.
    /// </summary>
    /// <param name="browser">The browser's learner ID.</param>
    /// <param name="size">How many characters were pasted; 0 for anything else.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<Result<Done>> RecordEvidence(
        Guid browser, Guid candidate, EvidenceKind kind, int size, CancellationToken cancel = default) =>
        transactions.Run<Result<Done>>(async db =>
        {
            var now = time.GetNow();
            var running = db.Sessions.Where(session => session.FinishedAt == null && session.Deadline > now);
            var assessment = await db.Candidates
                .Where(row => row.Id == candidate && row.BrowserId == browser)
                .Where(row => running.Any(session => session.Id == row.SessionId))
                .Join(db.Assessments, row => row.AssessmentId, row => row.Id, (_, row) => row)
                .SingleOrDefaultAsync();
            if (assessment is null)
            {
                return new Refusal.NotFound();
            }

            var isRecorded = kind switch
            {
                EvidenceKind.LeftPage or EvidenceKind.CameBack => assessment.Terms.RecordsFocus,
                EvidenceKind.Pasted => assessment.Terms.RecordsPastes,
                _ => false,
            };
            if (!isRecorded || size < 0)
            {
                return new TeamRefusal.InvalidChoice();
            }

            if (await db.Evidence.CountAsync(entry => entry.CandidateId == candidate) >= MaxEvidenceEntries)
            {
                return new TeamRefusal.TooMuchEvidence();
            }

            db.Evidence.Add(EvidenceRow.Create(candidate, kind, size, now));
            await db.SaveChangesAsync();
            return new Done();
        }, cancel);

    /// <summary>
    /// On a shared computer, keeps a candidate from seeing or deleting the attempts of those who used it before.
    /// </summary>
    internal static Task ReleaseOthers(InterviewDb db, CandidateRow current, DateTimeOffset now) =>
        InvitationStore.Apply(
            db,
            db.QuerySeriesCandidates(current.AssessmentId)
                .Where(row => row.BrowserId == current.BrowserId && row.Id != current.Id),
            now,
            invitation => invitation.Row.HasEmail(current.Email) ? invitation : invitation.ReleaseBrowser());

    private async Task<Result<Invitation>> ApplyInBrowser(
        InterviewDb db, string key, Func<Invitation, Result<Invitation>> command)
    {
        var result = await InvitationStore.Apply(db, db.QueryCandidateByLink(key), time.GetNow(), command);
        if (result is Invitation invitation)
        {
            await ReleaseOthers(db, invitation.Row, invitation.Now);
        }

        return result;
    }
}
