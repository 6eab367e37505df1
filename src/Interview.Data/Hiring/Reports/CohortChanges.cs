using Interview.Data.Hiring.Assessing;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Reports;

/// <summary>Finds the sessions of the attempts that were added, changed, or removed since a cohort was read.</summary>
internal static class CohortChanges
{
    /// <summary>The frequent actions. Each changes only a review, or the candidate that its entry names.</summary>
    private static readonly HashSet<TeamAction> TraceableActions =
    [
        TeamAction.InvitedCandidates,
        TeamAction.TrackedCandidate,
        TeamAction.ChoseExtraTime,
        TeamAction.MarkedAnswers,
        TeamAction.ChangedMark,
        TeamAction.DecidedCandidate,
        TeamAction.SentDecision,
        TeamAction.AddedInterview,
        TeamAction.EndedInterview,
        TeamAction.SubmittedScorecard,
        TeamAction.DecidedInterview,
        TeamAction.SentInterviewDecision,
        TeamAction.CopiedDecision,
        TeamAction.DismissedDecision,
    ];

    /// <summary>Reads only the rows after a version. Returns null if they don't say which attempts changed.</summary>
    public static async Task<List<Guid>?> ListSince(
        TeamContext context, Guid assessment, CohortVersion version, CancellationToken cancel)
    {
        var db = context.Db;
        var entries = await db.AuditEntries
            .Where(row => row.AssessmentId == assessment && row.At > version.AuditEntries.Latest)
            .Select(row => new { row.Action, row.At, row.CandidateNumber })
            .ToListAsync(cancel);
        if (!entries.TrueForAll(entry => TraceableActions.Contains(entry.Action)))
        {
            return null;
        }

        var sessions = await ListEnded(context, assessment, version.AttemptEnds.Latest, cancel);
        if (entries.Count > 0)
        {
            var numbers = entries.Select(entry => entry.CandidateNumber).OfType<int>().ToList();
            sessions.AddRange(await ListNumbered(db, assessment, numbers, cancel));
            sessions.AddRange(await ListGraded(db, assessment, entries.Min(entry => entry.At), cancel));
        }

        return sessions;
    }

    /// <summary>Compares the version of every attempt, which finds any change except to answers.</summary>
    public static async Task<List<Guid>> CompareAll(
        TeamContext context, Guid assessment, IEnumerable<GradedAttempt> cached, CancellationToken cancel)
    {
        var versions = cached.Select(AttemptVersion.Of).ToHashSet();
        versions.SymmetricExceptWith(await AttemptVersion.List(context.Db, assessment, context.Now, cancel));
        return [.. versions.Select(version => version.Session)];
    }

    private static Task<List<Guid>> ListEnded(
        TeamContext context, Guid assessment, DateTimeOffset after, CancellationToken cancel)
    {
        // In a union, each half is one range of the index.
        var sessions = GradedAttempts.QuerySessions(context.Db, assessment);
        var submitted = sessions.Where(row => row.FinishedAt > after);
        var timedOut = sessions.Where(
            row => row.FinishedAt == null && row.Deadline > after && row.Deadline <= context.Now);
        return submitted.Select(row => row.Id).Concat(timedOut.Select(row => row.Id)).ToListAsync(cancel);
    }

    private static Task<List<Guid>> ListNumbered(
        InterviewDb db, Guid assessment, List<int> numbers, CancellationToken cancel) =>
        db.Candidates
            .Where(row => row.AssessmentId == assessment && EF.Parameter(numbers).Contains(row.Number))
            .Where(row => row.SessionId != null)
            .Select(row => row.SessionId!.Value)
            .ToListAsync(cancel);

    /// <summary>To keep grading blind, a grade's audit entry names no one. Its review has the same time.</summary>
    private static async Task<IEnumerable<Guid>> ListGraded(
        InterviewDb db, Guid assessment, DateTimeOffset since, CancellationToken cancel)
    {
        // With the assessment in the query, SQLite would start from all of its candidates.
        var reviewed = db.Reviews.Where(review => review.At >= since).Select(review => review.CandidateId);
        var candidates = await db.Candidates.Where(row => reviewed.Contains(row.Id))
            .Select(row => new { row.AssessmentId, row.SessionId })
            .ToListAsync(cancel);
        return candidates.Where(row => row.AssessmentId == assessment).Select(row => row.SessionId).OfType<Guid>();
    }
}
