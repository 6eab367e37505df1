using System.Text.Json;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Reports;

/// <summary>A value that changes with an assessment's results, except for <see cref="AnswersVersion"/>.</summary>
/// <remarks>
/// It's derived from rows that every node and release writes. Read it before the data it guards. A new kind of write
/// must change it, usually with an audit entry, and <see cref="AttemptVersion"/> must include what that changes.
/// </remarks>
/// <param name="Rules">What every attempt's score depends on.</param>
/// <param name="Keys">What only some questions' scores depend on: updates and corrections.</param>
/// <param name="AuditEntries">Covers what members do: grades, estimates, and decisions.</param>
/// <param name="AttemptEnds">Covers submissions and timeouts.</param>
/// <param name="AnonymousCopies">Covers scheduled deletions, which share one audit entry.</param>
/// <param name="UnnamedCandidates">Covers withdrawals.</param>
/// <param name="RemovedAccounts">Covers account merges, which move grades and estimates.</param>
/// <param name="PassingScore">The typed passing score, from a row that was read before the counts.</param>
internal sealed record CohortVersion(
    (int SetVersion, bool HasOneReviewer) Rules,
    (int? UpdatedVersion, string? VersionMap, string Corrections) Keys,
    Watermark AuditEntries,
    Watermark AttemptEnds,
    int AnonymousCopies,
    int UnnamedCandidates,
    string RemovedAccounts,
    double? PassingScore)
{
    public static async Task<CohortVersion> Load(
        TeamContext context,
        AssessmentRow assessment,
        CohortVersion? previous,
        List<Guid> contributors,
        CancellationToken cancel)
    {
        var db = context.Db;
        var entries = db.AuditEntries.Where(row => row.AssessmentId == assessment.Id);
        var sessions = GradedAttempts.QuerySessions(db, assessment.Id);
        var timedOut = sessions.Where(row => row.FinishedAt == null && row.Deadline <= context.Now);
        var ends = sessions.Select(row => row.FinishedAt).Concat(timedOut.Select(row => row.Deadline));

        // A deleted candidate's anonymous copy is dated at the assessment's opening.
        var copies = sessions.Where(row => row.FinishedAt == assessment.Terms.OpensAt);

        var accounts = contributors.Count == 0
            ? []
            : await db.Accounts.Select(row => row.Id).Where(id => contributors.Contains(id)).ToListAsync(cancel);
        var corrections = await LoadCorrections(db, assessment.Id, cancel);
        return new CohortVersion(
            (assessment.Version, assessment.HasOneReviewer),
            (assessment.UpdatedVersion, assessment.VersionMap, corrections),
            await Watermark.Load(entries.Select(row => (DateTimeOffset?)row.At), previous?.AuditEntries, cancel),
            await Watermark.Load(ends, previous?.AttemptEnds, cancel),
            await copies.CountAsync(cancel),
            await db.Candidates.CountAsync(row => row.AssessmentId == assessment.Id && row.Name == null, cancel),
            string.Concat(contributors.Except(accounts).Order()),
            assessment.PassingScore);
    }

    public static async Task<string> LoadCorrections(InterviewDb db, Guid assessment, CancellationToken cancel) =>
        JsonSerializer.Serialize(await db.Corrections.Where(row => row.AssessmentId == assessment)
            .OrderBy(row => row.ContentHash).ToListAsync(cancel));

    /// <summary>Determines whether the only differences are rows after the previous version's watermarks.</summary>
    public bool Continues(CohortVersion previous) =>
        AuditEntries.Continues(previous.AuditEntries)
        && AttemptEnds.Continues(previous.AttemptEnds)
        && this == previous with { AuditEntries = AuditEntries, AttemptEnds = AttemptEnds };
}
