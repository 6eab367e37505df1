using System.Globalization;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Data.Teams.Assessing;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Teams.Webhooks;

/// <summary>Publishes an event when a result becomes final or a final result changes.</summary>
/// <remarks>
/// An action only flags the results that it may have changed. They're compared shortly afterward, so that a grader
/// never waits for a thousand attempts to load.
/// </remarks>
internal sealed class FinalResultPublisher(
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    GradedAttempts attempts,
    TimeProvider time,
    ILogger<FinalResultPublisher> log)
{
    /// <summary>
    /// The due time of a result that may have been published before a restore. It's recorded, but not published again.
    /// </summary>
    public static readonly DateTimeOffset PossiblyPublished = DateTimeOffset.UnixEpoch;

    /// <summary>Records that any of an assessment's results may have changed.</summary>
    public static Task FlagAssessment(TeamContext work, Guid assessment) =>
        Flag(work, work.Db.Candidates.Where(row => row.AssessmentId == assessment));

    /// <summary>Records that a candidate's result may have changed.</summary>
    public static Task FlagCandidate(TeamContext work, Guid candidate) => Flag(work, work.QueryCandidate(candidate));

    /// <summary>Compares the flagged results with what was last published.</summary>
    public async Task PublishChanges(CancellationToken cancel)
    {
        var graceCutoff = time.GetNow() - TypedAnswers.Grace;
        await using var db = await contexts.CreateDbContextAsync(cancel);

        // An attempt that wasn't submitted early can still receive typed text until the grace period is over.
        var due = await db.Candidates
            .Where(row => row.ResultDueAt != null)
            .Where(row => db.Sessions.Any(
                sessionRow => sessionRow.Id == row.SessionId
                    && (sessionRow.FinishedAt < sessionRow.Deadline || sessionRow.Deadline <= graceCutoff)))
            .Select(row => row.Id)
            .ToListAsync(cancel);
        foreach (var candidate in due)
        {
            await WorkItem.Run(
                log, candidate, () => transactions.Run(work => TryPublishChange(work, candidate), cancel), cancel);
        }
    }

    private static Task<int> Flag(TeamContext work, IQueryable<CandidateRow> candidates) =>
        InvitationStore.SetResultDue(candidates.Where(row => row.IsFinished), work.Now);

    private async Task<bool> TryPublishChange(InterviewDb db, Guid candidateId)
    {
        var query = db.Candidates.Where(row => row.Id == candidateId);
        var isPossiblyPublished = await query.AnyAsync(row => row.ResultDueAt == PossiblyPublished);

        // Clear the flag first: any change that commits after this sets it again.
        var cleared = await InvitationStore.SetResultDue(query.Where(row => row.ResultDueAt != null), dueAt: null);
        if (cleared == 0)
        {
            return false;
        }

        var candidate = await query.SingleAsync();
        var assessment = await db.Assessments.SingleAsync(row => row.Id == candidate.AssessmentId);
        var session = query.Select(row => row.SessionId!.Value);
        var stored = await attempts.LoadStored(db, assessment, session, only: null, CancellationToken.None);
        if (stored.Grade(drawsVariants: false) is not [{ IsFinal: true } attempt])
        {
            return false;
        }

        var result =
            string.Create(CultureInfo.InvariantCulture, $"{attempt.Points:0.####} of {attempt.MaxPoints:0.####}");
        if (result == candidate.ToldResult)
        {
            return false;
        }

        await InvitationStore.SetPublishedResult(query, result);
        if (isPossiblyPublished)
        {
            return false;
        }

        var type = candidate.ToldResult is null ? WebhookEvents.ResultFinal : WebhookEvents.ResultCorrected;
        await WebhookEvents.Publish(db, type, await query.SingleAsync(), time.GetNow());
        return true;
    }
}
