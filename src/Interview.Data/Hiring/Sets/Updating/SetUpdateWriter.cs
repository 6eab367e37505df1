using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Sets.Updating;

/// <summary>Saves a verified update in the caller's transaction.</summary>
internal sealed class SetUpdateWriter(TeamContext context, SetUpdatePlan update, SetSnapshot snapshot, int version)
{
    public static async Task<AppliedUpdate> Write(TeamContext context, SetUpdatePlan update)
    {
        var pending = update.Pending;
        var keepsResults = update.Tests.Exists(test => test.After is not null);
        var snapshot = keepsResults ? pending.BuildComparableSnapshot() : pending.Draft.Set;
        await QuestionSnapshots.SaveAll(context.Db, [.. pending.Draft.Questions]);
        var version = await QuestionSets.AddVersion(context, pending.Set.Id, snapshot);
        var writer = new SetUpdateWriter(context, update, snapshot, version);
        var tests = new List<UpdatedTest>();
        await InvitationChanges.ApplyToSet(context, pending.Set.Id, async () =>
        {
            foreach (var test in update.Tests)
            {
                tests.Add(await writer.Write(test));
            }
        });
        return new AppliedUpdate(context.TeamId, update.DecisionId, tests);
    }

    /// <summary>Saves the columns that an update changes.</summary>
    public static Task SaveTest(TeamContext context, AssessmentRow test) => context.QueryAssessment(test.Id)
        .ExecuteUpdateAsync(rows => rows
            .SetProperty(row => row.Version, test.Version)
            .SetProperty(row => row.UpdatedVersion, test.UpdatedVersion)
            .SetProperty(row => row.VersionMap, test.VersionMap)
            .SetProperty(row => row.Terms, test.Terms)
            .SetProperty(row => row.PassingScore, test.PassingScore));

    private async Task<UpdatedTest> Write(TestUpdatePlan plan)
    {
        var id = plan.Test.Id;
        var corrections = await context.Db.Corrections.Where(row => row.AssessmentId == id).ToListAsync();
        var fresh = plan.Test with
        {
            Version = version,
            UpdatedVersion = null,
            VersionMap = null,
            Terms = update.Pending.GetTerms(plan.Test),
        };
        List<EstimateRow>? estimates = null;
        Guid? successor = null;
        if (plan.After is { } after)
        {
            await SaveComparable(plan, after);
        }
        else if (plan.Effect == EditEffect.Separate)
        {
            successor = await TestSplit.Create(context, fresh);
            await CopyCorrections(plan.Before, successor.Value);
        }
        else
        {
            estimates = await MoveEstimates(plan.Before);
            var passingScore = ComparableUpdate.ScalePassingScore(plan.Before, snapshot);
            await SaveTest(context, fresh with { PassingScore = passingScore });
            await context.Db.Corrections.Where(row => row.AssessmentId == id).ExecuteDeleteAsync();
            await CopyCorrections(plan.Before, id);
        }

        var details = new AuditDetails { Detail = $"{plan.Effect}", Affected = plan.Scores?.Changes.Length };
        await context.WriteAuditEntry(TeamAction.UpdatedTest, id, details);
        var activity = await TestActivity.Load(context.Db, successor ?? id, CancellationToken.None);
        return new UpdatedTest(plan.Test, corrections, estimates, successor, activity);
    }

    private async Task SaveComparable(TestUpdatePlan plan, StoredAttempts after)
    {
        await SaveTest(context, after.Assessment with { UpdatedVersion = version, VersionMap = after.Map.Serialize() });
        if (plan.Scores is not { } scores)
        {
            return;
        }

        foreach (var item in after.Set.Items.Where(item => after.Corrections.ContainsKey(item.ContentHash)))
        {
            await Corrections.ReplaceCorrections(
                context, plan.Test.Id, item.Question, item.ContentHash, after.GetCorrections(item.ContentHash));
        }

        await ReopenedDecisions.Reopen(
            context, scores.Changes, update.DecisionId, "The test was updated and re-scored.");
        await FinalResultPublisher.FlagAssessment(context, plan.Test.Id);
    }

    /// <summary>Keeps the corrected keys of questions that were never edited.</summary>
    private async Task CopyCorrections(StoredAttempts before, Guid test)
    {
        foreach (var item in snapshot.Items.Where(item => before.Map.FindLatest(item.ContentHash) is null))
        {
            var corrections = before.GetCorrections(item.ContentHash).RemoveAll(correction => correction.IsLeftOut);
            if (!corrections.IsEmpty)
            {
                await Corrections.ReplaceCorrections(context, test, item.Question, item.ContentHash, corrections);
            }
        }
    }

    /// <summary>Renumbers the estimates of rows that still ask the same, and returns all earlier estimates.</summary>
    private async Task<List<EstimateRow>> MoveEstimates(StoredAttempts before)
    {
        var query = context.Db.Estimates.Where(row => row.AssessmentId == before.Assessment.Id);
        var estimates = await query.ToListAsync();
        await query.ExecuteDeleteAsync();
        var oldSlots = SetSlot.ListForSet(before.Set).ToLookup(slot => slot.Row, slot => slot.Number);
        var newSlots = SetSlot.ListForSet(snapshot).ToLookup(slot => slot.Row, slot => slot.Number);
        context.Db.Estimates.AddRange(
            from pair in update.Pending.Rows.Kept
            where !update.Pending.Edits.Any(edit => edit.Part == pair.After.Part && ChangesDifficulty(edit))
            from slots in oldSlots[before.Map.GetOriginalRow(pair.Before.Index)].Zip(newSlots[pair.After.Index])
            join estimate in estimates on slots.First equals estimate.Slot
            select estimate with { Slot = slots.Second });
        return estimates;
    }

    private static bool ChangesDifficulty(SetEdit edit) =>
        edit is { Effect: EditEffect.Separate } or { Effect: EditEffect.Rescored, IsReworded: true };
}
