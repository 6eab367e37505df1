using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Sets.Updating;

/// <summary>What an update replaced. Only this assembly creates one, so an undo can trust it.</summary>
public sealed class AppliedUpdate
{
    private readonly Guid _teamId;
    private readonly Guid _decisionId;
    private readonly List<UpdatedTest> _tests;

    internal AppliedUpdate(Guid teamId, Guid decisionId, List<UpdatedTest> tests)
    {
        _teamId = teamId;
        _decisionId = decisionId;
        _tests = tests;
    }

    /// <summary>Whether later candidates are ranked separately.</summary>
    public bool IsSeparate => _tests.Exists(test => test.Successor is not null);

    internal async Task<Result<Done>> Undo(TeamContext context)
    {
        if (context.TeamId != _teamId)
        {
            return new Refusal.NotFound();
        }

        await context.Lock();
        foreach (var test in _tests)
        {
            var id = test.Successor ?? test.Before.Id;
            var activity = await TestActivity.LockAndLoad(context.Db, id);
            if (activity != test.Activity || !await context.QueryAssessment(id).AnyAsync())
            {
                return new TeamRefusal.UpdateInUse();
            }
        }

        foreach (var test in _tests)
        {
            await InvitationChanges.ApplyToSet(context, test.Before.SetId, () => Restore(context, test));
            await context.WriteAuditEntry(TeamAction.UndidTestUpdate, test.Before.Id);
        }

        return new Done();
    }

    private async Task Restore(TeamContext context, UpdatedTest test)
    {
        if (test.Successor is { } successor)
        {
            await TestSplit.Undo(context, test.Before, successor);
            return;
        }

        var id = test.Before.Id;
        await SetUpdateWriter.SaveTest(context, test.Before);
        await context.Db.Corrections.Where(row => row.AssessmentId == id).ExecuteDeleteAsync();
        context.Db.Corrections.AddRange(test.Corrections);
        if (test.Estimates is not null)
        {
            await context.Db.Estimates.Where(row => row.AssessmentId == id).ExecuteDeleteAsync();
            context.Db.Estimates.AddRange(test.Estimates);
        }

        await ReopenedDecisions.Restore(context, id, _decisionId, "The test's update was undone.");
        await FinalResultPublisher.FlagAssessment(context, id);
    }
}

/// <summary>A test's rows before an update.</summary>
/// <param name="Estimates">Null if the update left them alone.</param>
/// <param name="Activity">The counts right after the update, in the successor if there is one.</param>
internal sealed record UpdatedTest(
    AssessmentRow Before,
    List<CorrectionRow> Corrections,
    List<EstimateRow>? Estimates,
    Guid? Successor,
    TestActivity Activity);
