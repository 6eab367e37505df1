using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Sets.Updating;

/// <summary>Re-scores outside a transaction, and commits the result only if it still holds.</summary>
public sealed class SetUpdatePlanner(PendingEditLoader loader, GradedAttempts attempts, CohortCache cohorts)
{
    /// <summary>Plans the update of a set's open tests, or returns null if it has none.</summary>
    /// <param name="request">The member's choices. The plan's own request has the current basis.</param>
    internal async Task<SetUpdatePlan?> Plan(
        TeamContext context, Guid set, SetUpdateRequest request, CancellationToken cancel)
    {
        if (await loader.Load(context, set, cancel) is not { } pending)
        {
            return null;
        }

        var plan = new SetUpdatePlan(
            pending, request with { Basis = pending.Basis }, [], Guid.CreateVersion7(context.Now));
        foreach (var test in pending.Tests)
        {
            plan.Tests.Add(await PlanTest(context, plan, test, cancel));
        }

        return plan;
    }

    /// <summary>Plans the update that's waiting for approval, or returns null.</summary>
    internal async Task<SetUpdatePlan?> PlanRequested(TeamContext context, Guid set, CancellationToken cancel)
    {
        var row = await QuestionSets.QuerySet(context, set).SingleOrDefaultAsync(cancel);
        var request = row is null ? null : SetUpdateRequest.Find(row);
        return request is null ? null : await Plan(context, set, request, cancel);
    }

    /// <summary>Applies a plan in a transaction that has locked the team. A refusal changes nothing.</summary>
    internal async Task<Result<AppliedUpdate>> Commit(TeamContext context, SetUpdatePlan plan)
    {
        if (plan.HasOutdatedChoice)
        {
            return new TeamRefusal.EditConflict();
        }

        foreach (var test in plan.Tests)
        {
            if (!await LockAndVerify(context, test))
            {
                return new TeamRefusal.EditConflict();
            }
        }

        var pending = await loader.Load(context, plan.Pending.Set.Id, CancellationToken.None);
        if (pending?.Basis != plan.Request.Basis || !pending.Tests.SequenceEqual(plan.Pending.Tests))
        {
            return new TeamRefusal.EditConflict();
        }

        if (!pending.Draft.Faults.IsEmpty)
        {
            return new TeamRefusal.SetHasErrors();
        }

        if (pending.Tests.Exists(test => test.Terms.AreValid && !pending.GetTerms(test).AreValid))
        {
            return new TeamRefusal.InvalidTerms();
        }

        return await SetUpdateWriter.Write(context, plan with { Pending = pending });
    }

    private static async Task<bool> LockAndVerify(TeamContext context, TestUpdatePlan plan)
    {
        var activity = await TestActivity.LockAndLoad(context.Db, plan.Test.Id);
        var hasFirstAttempt = plan.Activity.Attempts == 0 && activity.Attempts > 0;
        if (hasFirstAttempt || activity.AuditEntries != plan.Activity.AuditEntries)
        {
            return false;
        }

        return plan.ScoreVersion is null
            || plan.ScoreVersion == await ScoreVersion.Load(context, plan.Test.Id, CancellationToken.None);
    }

    private async Task<TestUpdatePlan> PlanTest(
        TeamContext context, SetUpdatePlan update, AssessmentRow test, CancellationToken cancel)
    {
        var activity = await TestActivity.Load(context.Db, test.Id, cancel);
        var finished = GradedAttempts.QueryFinishedIds(context.Db, test.Id, context.Now);
        var stored = await attempts.LoadStored(context.Db, test, finished, only: _ => false, cancel);
        if (activity.Attempts == 0)
        {
            return new TestUpdatePlan(stored, activity, EditEffect.Comparable);
        }

        if (update.Pending.IsSeparate)
        {
            return new TestUpdatePlan(stored, activity, EditEffect.Separate);
        }

        var plan = new TestUpdatePlan(stored, activity, EditEffect.Comparable);
        var keys = ComparableUpdate.ListKeys(stored, update.Pending, update.DecisionId).FindAll(key => key.MayRescore);
        if (keys.Count == 0 && !update.Pending.RescoresRows)
        {
            return plan with { After = ComparableUpdate.Apply(stored, update.Pending, [], [], update.DecisionId) };
        }

        // An attempt that finishes between these reads is in both, so none is missed.
        var version = await ScoreVersion.Load(context, test.Id, cancel);
        var running = await GradedAttempts.CountRunning(context.Db, test.Id, context.Now, cancel);
        var cohort = await cohorts.Load(context, test, cancel);
        var edited = update.Pending.Questions.Select(edit => stored.Map.GetOriginalHash(edit.Before.ContentHash));
        var asked = new AskedTexts(test.Id, cohort.DrawVariants(edited), running);
        var reaches = keys.ConvertAll(key => key.Decide(asked, update.Request.Choices));
        plan = plan with
        {
            Before = stored.WithoutAnswers(cohort.Stored),
            ScoreVersion = version,
            EarlierTexts = [.. reaches.SelectMany(reach => reach.EarlierTexts)],
        };
        return await PlanRescoring(context, update, plan, reaches, cohort, cancel);
    }

    private async Task<TestUpdatePlan> PlanRescoring(
        TeamContext context,
        SetUpdatePlan update,
        TestUpdatePlan plan,
        List<KeyReach> keys,
        Cohort cohort,
        CancellationToken cancel)
    {
        var removed = await LoadRemoved(context, plan.Before, update.Pending.Rows, cancel);
        var after = ComparableUpdate.Apply(plan.Before, update.Pending, keys, removed, update.DecisionId);

        // With both another wording and another key, it's another question. But a re-scoring needs one ranking.
        var asksAnotherQuestion = keys.Exists(key => key.LeavesAllAnswers) && !keys.Exists(key => key.RescoresAnswers);
        var hasOnlyExcludedQuestions = after.Slots.IsEmpty;
        if (asksAnotherQuestion || hasOnlyExcludedQuestions)
        {
            return plan with { Effect = EditEffect.Separate };
        }

        if (!update.Pending.RescoresRows && !keys.Exists(key => key.AddsCorrection))
        {
            return plan with { After = after };
        }

        var scores = ComparableUpdate.Compare(cohort, after);
        return plan with { Effect = EditEffect.Rescored, After = after, Scores = scores };
    }

    private async Task<List<Question>> LoadRemoved(
        TeamContext context, StoredAttempts stored, RowComparison rows, CancellationToken cancel)
    {
        var originals = stored.Set.ListRows();
        var questions = new List<Question>();
        foreach (var part in rows.Removed.Select(row => originals[stored.Map.GetOriginalRow(row.Index)].Part))
        {
            var original = stored.Set.Items.First(item => part.IsQuestion(item.Question));
            questions.Add(await attempts.LoadQuestion(context.Db, original, cancel));
        }

        return questions;
    }
}
