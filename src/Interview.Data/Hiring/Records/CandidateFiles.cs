using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Interview.Data.Outages;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Records;

/// <summary>Exports a team's data about a candidate, for the team or for the candidate.</summary>
public sealed class CandidateFiles(
    IDbContextFactory<InterviewDb> contexts,
    TimeProvider time,
    TeamAuthorizer authorizer,
    GradedAttempts attempts,
    WrittenAnswers written,
    SiteHeartbeat heartbeat)
{
    /// <summary>
    /// Exports all of a person's records, and logs the download. Returns null if the member must grade or score them
    /// first.
    /// </summary>
    public Task<CandidateFile?> Export(
        Guid user, Guid teamId, Guid candidate, FileCopy copy, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Curate, async context =>
        {
            var records = await CandidateIdentity.ListRecords(context, candidate);
            var personRows = context.QueryTeamCandidates().Where(row => records.Contains(row.Id) && !row.IsColleague);

            // The requested record sorts first, and becomes the main file.
            var rows = await personRows.OrderBy(row => row.Id != candidate).ThenBy(row => row.Id).ToListAsync(cancel);
            if (rows.Count == 0
                || (await written.ListBlindCandidates(context, personRows, cancel)).Count > 0
                || (await LiveInterviewPanels.ListUnscoredCandidates(context, cancel)).Contains(candidate))
            {
                return null;
            }

            var result = await LogDownload(user, teamId, records, copy, cancel);
            if (result is not Done)
            {
                return null;
            }

            var view = copy == FileCopy.Team ? CreateTeamView() : await LoadCandidateView(context, cancel);
            var files = new List<CandidateFile>();
            foreach (var row in rows)
            {
                files.Add(await Load(context, row, _ => view, cancel));
            }

            return files[0] with { OtherRecords = [.. files.Skip(1)] };
        }, cancel);

    /// <summary>
    /// Returns a candidate's own file by link key, or null unless this browser was used for the attempt.
    /// </summary>
    public async Task<CandidateFile?> FindOwn(Guid browser, string key, CancellationToken cancel = default)
    {
        var hash = LinkKey.Hash(key);
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var row = await db.Candidates
            .SingleOrDefaultAsync(
                candidateRow => candidateRow.KeyHash == hash && candidateRow.BrowserId == browser, cancel);
        if (row is null)
        {
            return null;
        }

        return await LoadForCandidate(db, row, cancel);
    }

    /// <summary>Lists a learner's own files for all assessments that they participated in, oldest first.</summary>
    public async Task<IReadOnlyList<CandidateFile>> ListOwn(Guid browser, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var files = new List<CandidateFile>();
        var rows = await db.Candidates
            .Where(candidateRow => candidateRow.BrowserId == browser)
            .OrderBy(candidateRow => candidateRow.Id)
            .ToListAsync(cancel);
        foreach (var row in rows)
        {
            files.Add(await LoadForCandidate(db, row, cancel));
        }

        return files;
    }

    private static Task<Dictionary<Guid, string>> LoadBoards(
        InterviewDb db, CandidateRow row, CancellationToken cancel) => db.InterviewBoards
        .Where(board => db.LiveInterviews.Any(live => live.Id == board.InterviewId && live.CandidateId == row.Id))
        .ToDictionaryAsync(board => board.InterviewId, board => board.Drawing, cancel);

    private static Task<List<FrozenInterview>> LoadFrozenInterviews(
        InterviewDb db, CandidateRow row, CancellationToken cancel) => FrozenInterviews.Load(
            db, FrozenInterviews.Query(db).Where(live => live.CandidateId == row.Id), reviewer: null, cancel);

    private static CandidateFileView CreateTeamView() =>
        new(NamesMembers: true, new HashSet<string>(StringComparer.Ordinal)) { HasReserved = true };

    private static async Task<CandidateFileView> LoadCandidateView(TeamContext context, CancellationToken cancel) =>
        new(
            NamesMembers: false,
            await AssessmentResults.ListQuestionsInUse(context.Db, context.TeamId, context.Now, cancel));

    private static async Task<CandidateFile> WithEvaluations(
        CandidateFile file, InterviewDb db, CandidateRow row, CandidateFileView view, CancellationToken cancel)
    {
        if (view.JudgedUntil is not { } until)
        {
            return file with { AwaitsDecision = true };
        }

        var comments = await db.Reviews.Where(reviewRow => reviewRow.CandidateId == row.Id && reviewRow.Comment != "")
            .OrderBy(reviewRow => reviewRow.At).Select(reviewRow => reviewRow.Comment).ToListAsync(cancel);
        var interviews = await LoadFrozenInterviews(db, row, cancel);
        var decisions = await db.Decisions.Where(decisionRow => decisionRow.CandidateId == row.Id)
            .OrderBy(decisionRow => decisionRow.Id)
            .Select(decisionRow => new DecisionEntry(
                decisionRow.At,
                db.Accounts.Where(by => view.NamesMembers && by.Id == decisionRow.By)
                    .Select(by => by.Email)
                    .FirstOrDefault(),
                decisionRow.Decision,
                decisionRow.Reason))
            .ToListAsync(cancel);
        return file with
        {
            Comments = [.. comments],
            Interviews = [.. interviews.Select(interview => interview.Result.Notes)],
            Decisions = [.. decisions.Where(entry => entry.At <= until)],
            Message = row.DecisionSentAt is { } sent ? (sent, row.DecisionMessage) : null,
        };
    }

    private Task<Result<Done>> LogDownload(
        Guid user, Guid teamId, List<Guid> records, FileCopy copy, CancellationToken cancel) =>
        authorizer.Write(user, teamId, TeamRight.Curate, async context =>
        {
            foreach (var record in records)
            {
                await context.WriteAuditEntry(TeamAction.DownloadedFile, record, $"{copy}");
            }

            return new Done();
        }, cancel);

    private async Task<CandidateFile> LoadForCandidate(InterviewDb db, CandidateRow row, CancellationToken cancel)
    {
        var assessment =
            await db.Assessments.SingleAsync(assessmentRow => assessmentRow.Id == row.AssessmentId, cancel);
        var context = new TeamContext(db, row.Id, assessment.TeamId, TeamRole.Viewer, time.GetNow());
        var view = await LoadCandidateView(context, cancel);

        // Hide the score while typed text still counts, or a candidate could try answers until one is right.
        await heartbeat.ConfirmDeadline(row.SessionId, cancel);
        var session = await db.Sessions.SingleOrDefaultAsync(sessionRow => sessionRow.Id == row.SessionId, cancel);
        var showsScore = assessment.Terms.Shows != CandidateView.Nothing && session?.AcceptsText(context.Now) == false;
        var interview = row.Decision == Decision.Open
            ? await DemographicSurveys.FindDecidedInterview(db, row.Id)
            : null;
        return await Load(
            context,
            row,
            isFinal => view.ToSelfService(row, interview, assessment.Terms, showsScore && isFinal),
            cancel);
    }

    /// <summary>Loads a file. What the viewer sees may depend on whether the result is final.</summary>
    private async Task<CandidateFile> Load(
        TeamContext context, CandidateRow row, Func<bool, CandidateFileView> viewOf, CancellationToken cancel)
    {
        var db = context.Db;
        var assessment = await db.Assessments.SingleAsync(other => other.Id == row.AssessmentId, cancel);
        var team =
            await db.Teams.SingleAsync(teamRow => teamRow.Id == context.TeamId, cancel);
        var session = await db.Sessions.SingleOrDefaultAsync(sessionRow => sessionRow.Id == row.SessionId, cancel);
        var attempt = session is null
            ? null
            : (await attempts.Load(db, assessment, session.Id, context.Now, cancel)).SingleOrDefault();
        var saveTimes = (await db.Attempts
            .Where(attemptRow => attemptRow.SessionId != null && attemptRow.SessionId == row.SessionId)
            .Select(attemptRow => new { attemptRow.Index, attemptRow.At }).ToListAsync(cancel))
            .ToLookup(entry => entry.Index, entry => (DateTimeOffset?)entry.At);
        var evidence = await db.Evidence.Where(evidenceRow => evidenceRow.CandidateId == row.Id)
            .OrderBy(evidenceRow => evidenceRow.Id)
            .Select(evidenceRow => new Evidence(evidenceRow.At, evidenceRow.Kind, evidenceRow.Size))
            .ToListAsync(cancel);
        var view = viewOf(attempt?.IsFinal == true);
        var endedAt = session?.EndedAt(context.Now);
        var file = new CandidateFile(
            team.Name, assessment.Terms, row.Number, row.Name, row.Email, row.ExternalId, row.ExtraMinutes)
        {
            Time = endedAt is null ? null : AttemptTime.From(session!),
            Score = attempt is not null && view.HasScore ? (attempt.Points, attempt.MaxPoints) : null,
            IsFinal = attempt?.IsFinal == true,
            Answers = [.. (attempt?.Items ?? []).Select(item => view.ToFiledAnswer(item, saveTimes[item.Index].Max()))],
            Evidence = [.. evidence],
            IsInterviewOnly = assessment.IsInterviewOnly,
            LiveInterviews = await CandidateFileInterview.Load(context, row, view, cancel),
            FrozenInterviews = (await LoadFrozenInterviews(db, row, cancel)).ConvertAll(CandidateFileWork.Of),
            Boards = await LoadBoards(db, row, cancel),
            DeletionAskedAt = row.DeletionAskedAt,
            Recipients = await FileRecipients.Load(context, row, endedAt, view.NamesMembers, cancel),
        };
        return await WithEvaluations(file, db, row, view, cancel);
    }
}
