using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Sets.Updating;

/// <summary>Gives a set's edits to the invited candidates who haven't started.</summary>
public sealed class SetUpdates(TeamAuthorizer authorizer, PendingEditLoader loader, SetUpdatePlanner planner)
{
    private const int MaxAttempts = 10;

    /// <summary>Lists the edits that the set's open test doesn't have, or returns null if there's no test.</summary>
    public Task<PendingUpdate?> FindPending(
        Guid user, Guid teamId, Guid set, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async context =>
        {
            var pending = await loader.Load(context, set, cancel);
            return pending is null ? null : await Summarize(context, pending, cancel);
        }, cancel);

    /// <summary>Says whom an update would affect, and how. Returns null if the set has no open test.</summary>
    /// <param name="update">The member's choices so far. Its basis may be outdated.</param>
    public Task<SetUpdatePreview?> Preview(
        Guid user, Guid teamId, Guid set, SetUpdateRequest update, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Review, async context =>
        {
            if (await planner.Plan(context, set, update, cancel) is not { } plan)
            {
                return null;
            }

            var canCurate = context.Role.Allows(TeamRight.Curate);
            var statuses = QueryStatuses(context, plan.Pending);
            return new SetUpdatePreview(
                await Summarize(context, plan.Pending, cancel),
                plan.Tests.Max(test => test.Effect),
                await statuses.CountAsync(status => status == InvitationStatus.Started, cancel),
                await statuses.CountAsync(status => status == InvitationStatus.Finished, cancel),
                canCurate ? await ListScores(context, plan, cancel) : [],
                await context.QueryOpenTests(set).CountAsync(cancel) - plan.Tests.Count)
            {
                EarlierTexts = [.. canCurate ? plan.EarlierTexts : plan.EarlierTexts.Select(HideNames)],
                EarlierCandidates = await CountEarlierCandidates(context, plan.Pending, cancel),
            };
        }, cancel);

    /// <summary>Updates the set's open tests, unless the preview is outdated or the team requires approval.</summary>
    public async Task<Result<AppliedUpdate>> Apply(
        Guid user, Guid teamId, Guid set, SetUpdateRequest update, CancellationToken cancel = default)
    {
        Result<AppliedUpdate> result = new TeamRefusal.EditConflict();
        for (var attempt = 0; attempt < MaxAttempts && result is TeamRefusal.EditConflict; attempt++)
        {
            var plan = await authorizer.Read(user, teamId, TeamRight.Curate, Plan, cancel);
            if (plan is null || plan.Request != update || plan.HasOutdatedChoice)
            {
                return plan is null ? new Refusal.NotFound() : new TeamRefusal.EditConflict();
            }

            result = await authorizer.Write(user, teamId, TeamRight.Curate, context => Commit(context, plan), cancel);
        }

        return result;

        Task<SetUpdatePlan?> Plan(TeamContext context) => planner.Plan(context, set, update, cancel);
    }

    /// <summary>Asks for a second member's approval, which applies the update.</summary>
    public Task<Result<Done>> RequestApproval(
        Guid user, Guid teamId, Guid set, SetUpdateRequest update, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Curate, async context =>
        {
            await context.Lock();
            var pending = await loader.Load(context, set, CancellationToken.None);
            if (pending is null || pending.Basis != update.Basis)
            {
                return pending is null ? new Refusal.NotFound() : new TeamRefusal.EditConflict();
            }

            if (!pending.Draft.Faults.IsEmpty)
            {
                return new TeamRefusal.SetHasErrors();
            }

            // If only questions changed, the author is whoever asks, rather than whoever last edited the rows.
            if (SetMerge.AreEqual(pending.Rows.Live.Definition, pending.Rows.Draft.Definition))
            {
                await QuestionSets.QuerySet(context, set)
                    .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.ChangedBy, user));
            }

            await SetReviews.RequestApproval(context, set, update);
            return new Done();
        }, cancel);

    /// <summary>Undoes an update, unless someone has started or changed the test since. The edits stay.</summary>
    public Task<Result<Done>> Undo(
        Guid user, Guid teamId, AppliedUpdate applied, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Curate, applied.Undo, cancel);

    private static EarlierText HideNames(EarlierText text) =>
        text with { Changes = [.. text.Changes.Select(change => change with { Name = "A candidate" })] };

    private static Task<int> CountEarlierCandidates(TeamContext context, PendingEdits pending, CancellationToken cancel)
    {
        var updated = pending.Tests.ConvertAll(test => test.Id);
        var others = context.QueryAssessments().Where(row => row.SetId == pending.Set.Id && !updated.Contains(row.Id))
            .Select(row => row.Id);
        return context.Db.Candidates.CountAsync(
            row => others.Contains(row.AssessmentId) && row.SessionId != null, cancel);
    }

    private static IQueryable<InvitationStatus> QueryStatuses(TeamContext context, PendingEdits pending)
    {
        var tests = pending.Tests.ConvertAll(test => test.Id);
        var invited = context.Db.Candidates.Where(row => tests.Contains(row.AssessmentId));
        return InvitationRecord.Query(context.Db, invited, context.Now).Select(invitation => invitation.Status);
    }

    private static async Task<ImmutableArray<(Guid, CorrectionPreview)>> ListScores(
        TeamContext context, SetUpdatePlan plan, CancellationToken cancel)
    {
        var scores = new List<(Guid, CorrectionPreview)>();
        foreach (var test in plan.Tests.Where(test => test.Scores is not null))
        {
            scores.Add((test.Test.Id, await Corrections.HideDecisions(context, test.Scores!, cancel)));
        }

        return [.. scores];
    }

    private async Task<PendingUpdate> Summarize(TeamContext context, PendingEdits pending, CancellationToken cancel)
    {
        var notStarted = await QueryStatuses(context, pending)
            .CountAsync(status => status == InvitationStatus.Invited || status == InvitationStatus.Undelivered, cancel);
        var requested = SetUpdateRequest.Find(pending.Set);
        var isOutdated = requested is not null && await IsOutdated(context, pending, requested, cancel);
        return new PendingUpdate(pending.Basis, pending.Edits, notStarted)
        {
            Tests = [.. pending.Tests.Select(test => test.Id)],
            Requested = isOutdated ? null : requested,
            IsRequestOutdated = isOutdated,
        };
    }

    private async Task<bool> IsOutdated(
        TeamContext context, PendingEdits pending, SetUpdateRequest requested, CancellationToken cancel)
    {
        if (requested.Basis != pending.Basis)
        {
            return true;
        }

        return requested.Choices.Any(choice => choice.ConfirmedBasis is not null)
            && await planner.Plan(context, pending.Set.Id, requested, cancel) is { HasOutdatedChoice: true };
    }

    private async Task<Result<AppliedUpdate>> Commit(TeamContext context, SetUpdatePlan plan)
    {
        await context.Lock();
        return await SetReviews.AreRequired(context)
            ? new TeamRefusal.ApprovalRequired()
            : await planner.Commit(context, plan);
    }
}
