using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Webhooks;

/// <summary>Keeps the groups that tracking systems show current.</summary>
/// <remarks>A group moves with the passing score and with everyone else's results, although the score stays.</remarks>
public sealed class TrackedGroups(IDbContextFactory<InterviewDb> contexts, CohortCache cohorts, TimeProvider time)
{
    /// <summary>Returns the groups of final results that differ from what their tracking systems were told.</summary>
    internal async Task<Dictionary<Guid, ScoreGroup?>> ListChanged(Guid assessmentId, CancellationToken cancel)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var changed = new Dictionary<Guid, ScoreGroup?>();
        var tracked = await db.Candidates
            .Where(row => row.AssessmentId == assessmentId && row.Tracker != null && row.IsFinished)
            .Select(row => new { row.Id, row.SessionId, row.NotifiedGroup })
            .ToListAsync(cancel);
        if (tracked.Count == 0)
        {
            return changed;
        }

        var assessment = await db.Assessments.SingleAsync(row => row.Id == assessmentId, cancel);
        var context = new TeamContext(db, Guid.Empty, assessment.TeamId, TeamRole.Viewer, time.GetNow());
        var cohort = await cohorts.Load(context, assessment, cancel);
        foreach (var candidate in tracked)
        {
            if (cohort.Find(candidate.SessionId!.Value) is not { IsFinal: true } attempt)
            {
                continue;
            }

            var group = cohort.CohortScores.FindGroup(attempt);
            if (group != candidate.NotifiedGroup)
            {
                changed[candidate.Id] = group;
            }
        }

        return changed;
    }

    /// <summary>Tells a candidate's tracking system, unless it has no result yet, or another node was first.</summary>
    internal async Task Publish(InterviewDb db, Guid candidate, ScoreGroup? group)
    {
        var query = db.Candidates.Where(row => row.Id == candidate);

        // The database compares as SQL does, where null is neither equal nor unequal to anything.
        var outdated = group is null
            ? query.Where(row => row.NotifiedGroup != null)
            : query.Where(row => row.NotifiedGroup == null || row.NotifiedGroup != group);
        if (await InvitationStore.SetPublishedGroup(outdated.Where(row => row.NotifiedResult != null), group) == 1)
        {
            await WebhookEvents.NotifyTracker(
                db, WebhookEvents.ResultCorrected, await query.SingleAsync(), time.GetNow());
        }
    }
}
