using Interview.Data.Hiring.Interviewing;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Members;

/// <summary>A team's log of who did what and when. Members can't edit it.</summary>
public sealed class AuditLog(TeamAuthorizer authorizer)
{
    private const int MaxPageSize = 100;

    /// <summary>Returns a page of a team's audit log, newest first.</summary>
    /// <param name="page">The one-based page number.</param>
    /// <param name="size">The page size, from 1 to 100.</param>
    public Task<IReadOnlyList<AuditEntry>?> ListPage(
        Guid user, Guid teamId, int page, int size, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Manage, context =>
            LoadEntries(context, Paginate(QueryRows(context, assessment: null), page, size), cancel), cancel);

    /// <summary>Returns a page of audit entries about an assessment and its candidates, newest first.</summary>
    public Task<IReadOnlyList<AuditEntry>?> ListPageForAssessment(
        Guid user, Guid teamId, Guid assessment, int page, int size, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Manage, async context =>
        {
            if (!await context.QueryAssessment(assessment).AnyAsync(cancel))
            {
                return null;
            }

            return await LoadEntries(context, Paginate(QueryRows(context, assessment), page, size), cancel);
        }, cancel);

    /// <summary>Exports the whole audit log or one assessment's entries, newest first, and logs the download.</summary>
    public async Task<IReadOnlyList<AuditEntry>?> Export(
        Guid user, Guid teamId, Guid? assessment, CancellationToken cancel = default)
    {
        var result = await authorizer.Write(user, teamId, TeamRight.Manage, async context =>
        {
            if (assessment is { } id && !await context.QueryAssessment(id).AnyAsync())
            {
                return new Refusal.NotFound();
            }

            await context.WriteAuditEntry(TeamAction.Downloaded, assessment ?? teamId, $"{Download.Log}");
            return new Done();
        }, cancel);
        if (result is not Done)
        {
            return null;
        }

        return await authorizer.Read(user, teamId, TeamRight.Manage, context =>
            LoadEntries(context, QueryRows(context, assessment), cancel), cancel);
    }

    /// <summary>Logs that a member downloaded the team's scorecards, an assessment's data, or a question set.</summary>
    public Task<Result<Done>> RecordDownload(
        Guid user, Guid teamId, Guid subject, Download download, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Read, async context =>
        {
            var canSeeSubject = subject == teamId
                || await context.QueryAssessment(subject).AnyAsync()
                || await context.QuerySets().AnyAsync(row => row.Id == subject);
            if (!canSeeSubject)
            {
                return new Refusal.NotFound();
            }

            await context.WriteAuditEntry(TeamAction.Downloaded, subject, $"{download}");
            return new Done();
        }, cancel);

    /// <summary>Deletes what members wrote about a candidate, since it may name them. The entries remain.</summary>
    internal static Task RedactCandidate(InterviewDb db, CandidateRow candidate)
    {
        var series = db.QuerySeries(candidate.AssessmentId);
        return db.AuditEntries
            .Where(row => series.Contains(row.AssessmentId!.Value) && row.CandidateNumber == candidate.Number)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Reason, (string?)null));
    }

    private static IQueryable<AuditEntryRow> Paginate(IQueryable<AuditEntryRow> rows, int page, int size)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(page, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(size, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(size, MaxPageSize);
        var offset = (int)Math.Min((page - 1L) * size, int.MaxValue);
        return rows.Skip(offset).Take(size);
    }

    /// <summary>Queries entries, newest first. Also matches by subject, which is all that older entries have.</summary>
    private static IQueryable<AuditEntryRow> QueryRows(TeamContext context, Guid? assessment) => context.Db.AuditEntries
        .Where(row => row.TeamId == context.TeamId)
        .Where(row => assessment == null || row.AssessmentId == assessment || row.Subject == assessment
            || context.Db.Candidates.Any(
                candidateRow => candidateRow.Id == row.Subject && candidateRow.AssessmentId == assessment))
        .OrderByDescending(row => row.Id);

    private static async Task<IReadOnlyList<AuditEntry>> LoadEntries(
        TeamContext context, IQueryable<AuditEntryRow> rows, CancellationToken cancel)
    {
        var db = context.Db;
        var entries =
            from row in rows
            from person in db.Candidates.Where(candidateRow => candidateRow.Id == row.Subject).DefaultIfEmpty()
            let assessment = row.AssessmentId ?? (Guid?)person.AssessmentId ?? row.Subject
            orderby row.Id descending
            select new AuditEntry(
                row.At,
                db.Accounts.Where(account => account.Id == row.By).Select(account => account.Email).FirstOrDefault()
                    ?? db.ApiKeys.Where(key => key.Id == row.By).Select(key => "API key " + key.Name).FirstOrDefault(),
                row.Action,
                row.Subject,
                row.Detail)
            {
                IsAutomatic = row.By == Guid.Empty,
                Title = db.Assessments
                    .Where(assessmentRow => assessmentRow.Id == assessment)
                    .Select(assessmentRow => assessmentRow.Terms.Title)
                    .FirstOrDefault()
                    ?? db.QuestionSets.Where(setRow => setRow.Id == row.Subject)
                        .Select(setRow => setRow.Title)
                        .FirstOrDefault(),
                Number = row.CandidateNumber ?? person.Number,
                Name = person.Name,
                SubjectEmail = db.Accounts
                    .Where(account => account.Id == row.Subject).Select(account => account.Email).FirstOrDefault(),
                Before = row.Before,
                After = row.After,
                Reason = row.Reason,
                Affected = row.Affected,
            };
        var unscored = await LiveInterviewPanels.ListUnscoredCandidates(context, cancel);
        var loaded = await entries.ToListAsync(cancel);
        return loaded.ConvertAll(entry => unscored.Contains(entry.Subject) ? HideDecision(entry) : entry);
    }

    private static AuditEntry HideDecision(AuditEntry entry)
    {
        var revealsDecision = entry.Action is TeamAction.DecidedCandidate or TeamAction.SentDecision
            or TeamAction.DecidedInterview or TeamAction.SentInterviewDecision or TeamAction.LostChange
            or TeamAction.CopiedDecision or TeamAction.DismissedDecision;
        if (!revealsDecision)
        {
            return entry;
        }

        return entry with { Detail = "", Before = null, After = null, Reason = null, IsDecisionHidden = true };
    }
}
