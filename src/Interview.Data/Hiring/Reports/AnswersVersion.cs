using Interview.Data.Code;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Reports;

/// <summary>A value that changes with a finished attempt's answers. Read it before the answers.</summary>
internal sealed record AnswersVersion(
    Guid Session, DateTimeOffset? EndedAt, int ScoredAnswers, long? TookMs, long DraftSaves, int LateDrafts)
{
    /// <summary>Covers answers that a node is still retrying, writes in flight, and clock skew between nodes.</summary>
    private static readonly TimeSpan LateWriteWindow = Submission.MaxSaveDelay + TimeSpan.FromMinutes(5);

    public static async Task<List<AnswersVersion>> List(
        InterviewDb db, List<Guid> sessions, CancellationToken cancel)
    {
        if (sessions.Count == 0)
        {
            return [];
        }

        return await db.Sessions.Where(session => EF.Parameter(sessions).Contains(session.Id))
            .Select(session => new AnswersVersion(
                session.Id,
                session.FinishedAt ?? session.Deadline,
                db.Attempts.Count(row => row.SessionId == session.Id && row.Verdict != StoredVerdicts.Pending),
                db.Attempts.Where(row => row.SessionId == session.Id).Sum(row => (long?)row.TookMs),
                db.SessionItems.Where(row => row.SessionId == session.Id).Sum(row => (long)row.DraftNumber),
                db.SessionItems.Count(row => row.SessionId == session.Id && row.DraftLateSeconds != null)))
            .ToListAsync(cancel);
    }

    /// <summary>Determines whether an answer, a verdict, or late text that needs a grade can still arrive.</summary>
    public bool CanChange(GradedAttempt attempt, DateTimeOffset now)
    {
        if (attempt.Candidate is null)
        {
            return false;
        }

        return now < EndedAt + LateWriteWindow || attempt.Items.Any(IsAwaitingVerdictOrText);
    }

    private static bool IsAwaitingVerdictOrText(AttemptItem item) =>
        item.Saved.Verdict == StoredVerdicts.Pending || (item.Response is null && !item.Rubric.IsEmpty);
}
