using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Members;

/// <summary>Who did what in an organization, and when. No one can edit it.</summary>
public sealed class AuditLog
{
    private readonly TeamAuthorizer _authorizer;

    internal AuditLog(TeamAuthorizer authorizer)
    {
        _authorizer = authorizer;
    }

    /// <summary>A page of the log, the newest first.</summary>
    /// <param name="user">Who reads.</param>
    /// <param name="organization">The organization.</param>
    /// <param name="page">The page, from 1.</param>
    /// <param name="size">Entries a page, from 1 to 100.</param>
    public Task<IReadOnlyList<AuditEntry>?> Page(
        Guid user, Guid organization, int page, int size, CancellationToken cancel = default) =>
        _authorizer.Read(user, organization, TeamRight.Manage, work =>
            LoadEntries(work, Paginate(QueryRows(work, assessment: null), page, size), cancel), cancel);

    /// <summary>A page of what the log has about an assessment and its candidates, the newest first.</summary>
    public Task<IReadOnlyList<AuditEntry>?> PageAbout(
        Guid user, Guid organization, Guid assessment, int page, int size, CancellationToken cancel = default) =>
        _authorizer.Read(user, organization, TeamRight.Manage, async work =>
            await work.QueryAssessment(assessment).AnyAsync(cancel)
                ? await LoadEntries(work, Paginate(QueryRows(work, assessment), page, size), cancel)
                : null, cancel);

    /// <summary>The whole log, or all about an assessment, the newest first. It notes that as a download.</summary>
    public async Task<IReadOnlyList<AuditEntry>?> Take(
        Guid user, Guid organization, Guid? assessment, CancellationToken cancel = default) =>
        await _authorizer.Write(user, organization, TeamRight.Manage, async work =>
            (assessment is not { } id || await work.QueryAssessment(id).AnyAsync())
            && await work.WriteAuditEntry(TeamAct.Downloaded, assessment ?? organization, $"{Download.Log}"), cancel)
            ? await _authorizer.Read(
                user,
                organization,
                TeamRight.Manage,
                work => LoadEntries(work, QueryRows(work, assessment), cancel),
                cancel)
            : null;

    /// <summary>Notes that a member downloads something of an assessment, or a question set.</summary>
    public Task<bool> NoteDownload(
        Guid user, Guid organization, Guid subject, Download download, CancellationToken cancel = default) =>
        _authorizer.Write(user, organization, TeamRight.Read, async work =>
            (await work.QueryAssessment(subject).AnyAsync()
                || await work.QuerySets().AnyAsync(row => row.Id == subject))
            && await work.WriteAuditEntry(TeamAct.Downloaded, subject, $"{download}"), cancel);

    /// <summary>Deletes what members wrote about a candidate, since it may name them. The entries remain.</summary>
    internal static Task RedactCandidate(InterviewDb db, CandidateRow candidate) => db.AuditEntries
        .Where(row => row.AssessmentId == candidate.AssessmentId && row.CandidateNumber == candidate.Number)
        .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Reason, (string?)null));

    private static IQueryable<AuditEntryRow> Paginate(IQueryable<AuditEntryRow> rows, int page, int size)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(page, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(size, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(size, 100);
        return rows.Skip((int)Math.Min((page - 1L) * size, int.MaxValue)).Take(size);
    }

    /// <summary>Entries from earlier versions have only a subject.</summary>
    private static IQueryable<AuditEntryRow> QueryRows(TeamContext work, Guid? assessment) => work.Db.AuditEntries
        .Where(row => row.OrganizationId == work.Organization)
        .Where(row => assessment == null || row.AssessmentId == assessment || row.Subject == assessment
            || work.Db.Candidates.Any(
                candidateRow => candidateRow.Id == row.Subject && candidateRow.AssessmentId == assessment))
        .OrderByDescending(row => row.Id);

    private static async Task<IReadOnlyList<AuditEntry>> LoadEntries(
        TeamContext work, IQueryable<AuditEntryRow> rows, CancellationToken cancel)
    {
        var db = work.Db;
        var entries =
            from row in rows
            from person in db.Candidates.Where(candidateRow => candidateRow.Id == row.Subject).DefaultIfEmpty()
            let assessment = row.AssessmentId ?? (Guid?)person.AssessmentId ?? row.Subject
            orderby row.Id descending
            select new AuditEntry(
                row.At,
                db.Accounts.Where(account => account.Id == row.By).Select(account => account.Email).FirstOrDefault()
                    ?? db.ApiKeys.Where(key => key.Id == row.By).Select(key => "API key " + key.Name).FirstOrDefault(),
                row.Act,
                row.Subject,
                row.Detail)
            {
                Title = db.Assessments
                    .Where(assessmentRow => assessmentRow.Id == assessment)
                    .Select(assessmentRow => assessmentRow.Terms.Title)
                    .FirstOrDefault()
                    ?? db.QuestionSets.Where(setRow => setRow.Id == row.Subject)
                        .Select(setRow => setRow.Title)
                        .FirstOrDefault(),
                Number = row.CandidateNumber ?? person.Number,
                Name = person.Name,
                Before = row.Before,
                After = row.After,
                Reason = row.Reason,
                Affected = row.Affected,
            };
        return await entries.ToListAsync(cancel);
    }
}
