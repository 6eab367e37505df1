using System.Text.Json;
using Interview.Data.Model;
using Interview.Data.Teams.Assessing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Reports;

/// <summary>A value that changes with an assessment's results, except for <see cref="AnswersVersion"/>.</summary>
/// <remarks>It's derived from rows that every node and release writes. Read it before the data it guards.</remarks>
/// <param name="Rules">What every attempt's score depends on.</param>
/// <param name="AuditEntries">Covers what members do: grades, estimates, and decisions.</param>
/// <param name="Candidates">Covers scheduled deletions, which share one audit entry.</param>
/// <param name="NamedCandidates">Covers withdrawals.</param>
/// <param name="FinishedAttempts">Covers submissions and timeouts.</param>
/// <param name="RemovedAccounts">Covers account merges, which move grades and estimates.</param>
/// <param name="PassingScore">The typed passing score, from a row that was read before the counts.</param>
internal sealed record CohortVersion(
    (int SetVersion, bool HasOneReviewer, string Corrections, int UnrepairedQuestions) Rules,
    int AuditEntries,
    int Candidates,
    int NamedCandidates,
    int FinishedAttempts,
    string RemovedAccounts,
    double? PassingScore)
{
    public static async Task<CohortVersion> Load(
        TeamContext work, AssessmentRow assessment, List<Guid> contributors, CancellationToken cancel)
    {
        var db = work.Db;
        var candidates = db.Candidates.Where(row => row.AssessmentId == assessment.Id);

        // Reader version 0 marks the questions whose answers from an earlier release haven't been rechecked.
        var unrepaired = await db.Set<ContentRow>().CountAsync(row => row.ReaderVersion == 0, cancel);
        var accounts = await db.Accounts.Select(row => row.Id).Where(id => contributors.Contains(id))
            .ToListAsync(cancel);
        var corrections = await LoadCorrections(db, assessment.Id, cancel);
        return new CohortVersion(
            (assessment.GetCurrentVersion(), assessment.HasOneReviewer, corrections, unrepaired),
            await db.AuditEntries.CountAsync(row => row.AssessmentId == assessment.Id, cancel),
            await candidates.CountAsync(cancel),
            await candidates.CountAsync(row => row.Name != null, cancel),
            await GradedAttempts.QueryFinishedIds(db, assessment.Id, work.Now).CountAsync(cancel),
            string.Concat(contributors.Except(accounts).Order()),
            assessment.PassingScore);
    }

    public static async Task<string> LoadCorrections(InterviewDb db, Guid assessment, CancellationToken cancel) =>
        JsonSerializer.Serialize(await db.Corrections.Where(row => row.AssessmentId == assessment)
            .OrderBy(row => row.ContentHash).ToListAsync(cancel));
}
