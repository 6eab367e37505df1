using System.Globalization;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Hiring.Webhooks;

/// <summary>Publishes an event when a result becomes final or a final result changes.</summary>
/// <remarks>
/// An action only flags the results that it may have changed. They're compared shortly afterward, so that a grader
/// never waits for a thousand attempts to load. Any flag has all of its assessment's <see cref="TrackedGroups"/>
/// compared, too.
/// </remarks>
public sealed class FinalResultPublisher(
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    GradedAttempts attempts,
    TrackedGroups groups,
    TimeProvider time,
    ILogger<FinalResultPublisher> log)
{
    /// <summary>
    /// The due time of a result that may have been published before a restore. It's recorded, but not published again.
    /// </summary>
    internal static readonly DateTimeOffset PossiblyPublished = DateTimeOffset.UnixEpoch;

    /// <summary>Records that any of an assessment's results may have changed.</summary>
    internal static Task FlagAssessment(TeamContext context, Guid assessment) =>
        Flag(context, context.Db.Candidates.Where(row => row.AssessmentId == assessment));

    /// <summary>Records that an assessment's groups may have changed, although no score has.</summary>
    internal static Task FlagGroups(TeamContext context, Guid assessment) =>
        Flag(context, context.Db.Candidates.Where(row => row.AssessmentId == assessment && row.Tracker != null));

    /// <summary>Records that a candidate's result may have changed.</summary>
    internal static Task FlagCandidate(TeamContext context, Guid candidate) =>
        Flag(context, context.QueryCandidate(candidate));

    /// <summary>Compares the flagged results with what was last published.</summary>
    internal async Task PublishChanges(CancellationToken cancel)
    {
        var graceCutoff = time.GetNow() - TypedAnswers.Grace;
        await using var db = await contexts.CreateDbContextAsync(cancel);

        // An attempt that wasn't submitted early can still receive typed text until the grace period is over.
        var due = await db.Candidates
            .Where(row => row.ResultDueAt != null)
            .Where(row => db.Sessions.Any(
                sessionRow => sessionRow.Id == row.SessionId
                    && (sessionRow.FinishedAt < sessionRow.Deadline || sessionRow.Deadline <= graceCutoff)))
            .Select(row => new { row.AssessmentId, row.Id, row.ResultDueAt })
            .ToListAsync(cancel);
        foreach (var flagged in due.GroupBy(row => row.AssessmentId))
        {
            var flags = flagged.ToDictionary(row => row.Id, row => row.ResultDueAt);
            await WorkItem.Run(log, flagged.Key, () => PublishChanges(flagged.Key, flags, cancel), cancel);
        }
    }

    private static Task<int> Flag(TeamContext context, IQueryable<CandidateRow> candidates) =>
        InvitationStore.SetResultDue(candidates.Where(row => row.IsFinished), context.Now);

    private async Task PublishChanges(
        Guid assessment, Dictionary<Guid, DateTimeOffset?> flags, CancellationToken cancel)
    {
        var changedGroups = await groups.ListChanged(assessment, cancel);

        // The flags are cleared last, so that a crash before then leaves no group behind.
        foreach (var (candidate, group) in changedGroups.Where(change => !flags.ContainsKey(change.Key)))
        {
            await transactions.Run(db => groups.Publish(db, candidate, group), cancel);
        }

        foreach (var (candidate, flaggedAt) in flags)
        {
            await WorkItem.Run(
                log,
                candidate,
                () => transactions.Run(db => PublishChange(db, candidate, flaggedAt, changedGroups), cancel),
                cancel);
        }
    }

    private async Task PublishChange(
        InterviewDb db, Guid candidateId, DateTimeOffset? flaggedAt, Dictionary<Guid, ScoreGroup?> changedGroups)
    {
        // Clear the flag first: any change that commits after this sets it again. A later flag stays, because the
        // groups were read before it.
        var query = db.Candidates.Where(row => row.Id == candidateId);
        if (await InvitationStore.SetResultDue(query.Where(row => row.ResultDueAt == flaggedAt), dueAt: null) == 0)
        {
            return;
        }

        var candidate = await query.SingleAsync();
        if (await FindFinalResult(db, candidate) is not { } result)
        {
            return;
        }

        var hasNewGroup = changedGroups.TryGetValue(candidateId, out var group);
        if (result == candidate.NotifiedResult)
        {
            if (hasNewGroup)
            {
                await groups.Publish(db, candidateId, group);
            }

            return;
        }

        // A tracking system gets the group together with the result.
        await InvitationStore.SetPublishedResult(query, result);
        if (hasNewGroup)
        {
            await InvitationStore.SetPublishedGroup(query, group);
        }

        if (flaggedAt != PossiblyPublished)
        {
            var type = candidate.NotifiedResult is null ? WebhookEvents.ResultFinal : WebhookEvents.ResultCorrected;
            await WebhookEvents.Publish(db, type, await query.SingleAsync(), time.GetNow());
        }
    }

    private async Task<string?> FindFinalResult(InterviewDb db, CandidateRow candidate)
    {
        var assessment = await db.Assessments.SingleAsync(row => row.Id == candidate.AssessmentId);
        var session = db.Candidates.Where(row => row.Id == candidate.Id).Select(row => row.SessionId!.Value);
        var stored = await attempts.LoadStored(db, assessment, session, only: null, CancellationToken.None);
        if (stored.Grade(drawsVariants: false) is not [{ IsFinal: true } attempt])
        {
            return null;
        }

        return string.Create(CultureInfo.InvariantCulture, $"{attempt.Points:0.####} of {attempt.MaxPoints:0.####}");
    }
}
