using Interview.Data.Hiring.Sets.Updating;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Sets;

/// <summary>Handles second-person approval of question sets, for teams that require it.</summary>
/// <remarks><see cref="QuestionSets.Publish(Guid, Guid, Guid, CancellationToken)"/> requests the approval.</remarks>
public sealed class SetReviews(TeamAuthorizer authorizer, QuestionSets sets, SetUpdatePlanner planner)
{
    /// <summary>Returns the approval status of a set's draft, or null if the set isn't found.</summary>
    public Task<SetReview?> Find(Guid user, Guid teamId, Guid set, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async work =>
        {
            var row = await QuestionSets.QuerySet(work, set).SingleOrDefaultAsync(cancel);
            if (row is null)
            {
                return null;
            }

            var canApprove = row.IsInReview && row.ChangedBy != user && work.Role.Allows(TeamRight.Review);
            var events = await TeamQuestionEvents.List(work, set, cancel);
            return new SetReview(row.IsInReview, canApprove, HashForReview(row), [.. events]);
        }, cancel);

    /// <summary>
    /// Comments on a draft, sends it back, or approves and publishes it. Authors can't approve their own.
    /// </summary>
    /// <param name="contentHash">
    /// The hash of the draft that the member saw. The call fails if there's a newer draft.
    /// </param>
    /// <param name="step">
    /// <see cref="TeamQuestionStep.Commented"/>, <see cref="TeamQuestionStep.SentBack"/>, or <see
    /// cref="TeamQuestionStep.Published"/>.
    /// </param>
    /// <param name="comment">The comment. Required only for <see cref="TeamQuestionStep.Commented"/>.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public async Task<TeamOutcome> ApplyStep(
        Guid user,
        Guid teamId,
        Guid set,
        string contentHash,
        TeamQuestionStep step,
        string comment,
        CancellationToken cancel = default)
    {
        SetUpdatePlan? plan = null;
        if (step == TeamQuestionStep.Published)
        {
            await sets.PreloadQuestions(user, teamId, cancel);
            plan = await authorizer.Read(
                user, teamId, TeamRight.Review, work => planner.PlanRequested(work, set, cancel), cancel);
        }

        return await authorizer.Write(user, teamId, TeamRight.Review, async work =>
        {
            await Lock(work, set);
            if (TeamQuestionWorkflow.FindCommentRefusal(step, comment) is { } refusal)
            {
                return refusal;
            }

            if (await QuestionSets.QuerySet(work, set).SingleOrDefaultAsync() is not { } stored)
            {
                return TeamOutcome.NotFound;
            }

            var isUnchanged = HashForReview(stored) == contentHash;
            return isUnchanged ? await SaveStep(work, stored, step, comment, plan) : TeamOutcome.EditConflict;
        }, cancel);
    }

    /// <summary>Determines whether the team requires a second person to approve its sets.</summary>
    internal static Task<bool> AreRequired(TeamContext work) =>
        work.Db.Teams.AnyAsync(row => row.Id == work.TeamId && row.ReviewsSets);

    /// <summary>Requests approval of a draft, at most once.</summary>
    internal static async Task RequestApproval(TeamContext work, Guid set, SetUpdateRequest? update = null)
    {
        var user = work.User;
        var json = update?.Serialize();
        var updated = await QuestionSets.QuerySet(work, set)
            .Where(row => !row.IsInReview || row.RequestedUpdate != json)
            .ExecuteUpdateAsync(rows => rows
                .SetProperty(row => row.IsInReview, true)
                .SetProperty(row => row.RequestedUpdate, json)
                .SetProperty(row => row.ChangedBy, row => (Guid?)(row.ChangedBy ?? user)));
        if (updated == 1)
        {
            var draft = await QuestionSets.QuerySet(work, set).Select(row => row.Draft).SingleAsync();
            await TeamQuestionEvents.Add(work, set, LinkKey.Hash(draft), TeamQuestionStep.SentToReview, "");
        }
    }

    /// <summary>Covers a requested update, whose questions can change while the draft stays the same.</summary>
    private static string HashForReview(QuestionSetRow row) => LinkKey.Hash(row.Draft + row.RequestedUpdate);

    /// <summary>Keeps another draft from being saved before this one is published.</summary>
    private static async Task Lock(TeamContext work, Guid set)
    {
        await work.Lock();
        await QuestionSets.QuerySet(work, set)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Title, row => row.Title));
    }

    private async Task<TeamOutcome> Publish(TeamContext work, QuestionSetRow set, SetUpdatePlan? plan)
    {
        if (set.RequestedUpdate is null || !await work.QueryOpenTests(set.Id).AnyAsync())
        {
            var check = await sets.Publish(work, set.Id);
            return check?.Version is null ? TeamOutcome.SetHasErrors : TeamOutcome.Succeeded;
        }

        if (plan is null || plan.Request != SetUpdateRequest.Find(set))
        {
            return TeamOutcome.EditConflict;
        }

        return (await planner.Commit(work, plan)).Outcome;
    }

    private async Task<TeamOutcome> SaveStep(
        TeamContext work, QuestionSetRow set, TeamQuestionStep step, string comment, SetUpdatePlan? plan)
    {
        if (step == TeamQuestionStep.Published && set.ChangedBy == work.User)
        {
            return TeamOutcome.SelfApproval;
        }

        var state = set.IsInReview ? TeamQuestionState.InReview : TeamQuestionState.Draft;
        if (step is not (TeamQuestionStep.Commented or TeamQuestionStep.SentBack or TeamQuestionStep.Published)
            || TeamQuestionWorkflow.GetNextState(state, step, work.Role) is not { } next)
        {
            return TeamOutcome.StepNotAllowed;
        }

        if (step == TeamQuestionStep.Published)
        {
            var outcome = await Publish(work, set, plan);
            if (outcome != TeamOutcome.Succeeded)
            {
                return outcome;
            }
        }

        await QuestionSets.QuerySet(work, set.Id)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.IsInReview, next == TeamQuestionState.InReview));
        await TeamQuestionEvents.Add(work, set.Id, LinkKey.Hash(set.Draft), step, comment);
        return TeamOutcome.Succeeded;
    }
}
