using Interview.Data.Code;
using Interview.Data.Hiring.Assessing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Reports;

/// <summary>A value that changes whenever an assessment's scores, passing score, or decisions may have.</summary>
/// <remarks>It's derived from the database, so all nodes agree on it. Read it before the data that it guards.</remarks>
/// <param name="AuditEntries">Covers what members do: grades, estimates, corrections, and decisions.</param>
/// <param name="Candidates">Covers scheduled deletions, which share one audit entry.</param>
/// <param name="FinishedAttempts">Covers submissions and timeouts.</param>
/// <param name="ScoredAnswers">Covers verdicts on code, and answers that were in flight at the deadline.</param>
/// <param name="DraftSaves">Covers typed answers that arrive after the deadline.</param>
internal sealed record ScoreVersion(
    int AuditEntries, int Candidates, int FinishedAttempts, int ScoredAnswers, long DraftSaves)
{
    /// <summary>Loads an assessment's current score version, or returns null if the member can't see it.</summary>
    public static Task<ScoreVersion?> Load(TeamContext context, Guid assessment, CancellationToken cancel)
    {
        var db = context.Db;
        var finished = GradedAttempts.QueryFinishedIds(db, assessment, context.Now);
        var answers = db.Attempts.Where(row => finished.Contains(row.SessionId!.Value));
        return context.QueryAssessment(assessment)
            .Select(_ => new ScoreVersion(
                db.AuditEntries.Count(row => row.AssessmentId == assessment),
                db.Candidates.Count(row => row.AssessmentId == assessment),
                finished.Count(),
                answers.Count(row => row.Verdict != StoredVerdicts.Pending),
                db.SessionItems.Where(row => finished.Contains(row.SessionId)).Sum(row => (long)row.DraftNumber)))
            .SingleOrDefaultAsync(cancel);
    }
}
