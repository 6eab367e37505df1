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
        authorizer.Read(user, teamId, TeamRight.Read, async context =>
        {
            var row = await QuestionSets.QuerySet(context, set).SingleOrDefaultAsync(cancel);
            if (row is null)
            {
                return null;
            }

            var canApprove = row.IsInReview && row.ChangedBy != user && context.Role.Allows(TeamRight.Review);
            var events = await TeamQuestionEvents.List(context, set, cancel);
            return new SetReview(row.IsInReview, canApprove, HashForReview(row), [.. events]);
        }, cancel);

    /// <summary>
    /// Comments on a draft, sends it back, or approves and publishes it. Authors can't approve their own.
    /// </summary>
    /// <param name="contentHash">
    /// The hash of the draft that the member saw. The call fails if there's a newer draft.
    /// </param>
    /// <param name="step">
    /// <see cref="ReviewStep.Commented"/>, <see cref="ReviewStep.SentBack"/>, or <see
    /// cref="ReviewStep.Published"/>.
    /// </param>
    /// <param name="comment">The comment. Required only for <see cref="ReviewStep.Commented"/>.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public async Task<Result<Done>> ApplyStep(
        Guid user,
        Guid teamId,
        Guid set,
        string contentHash,
        ReviewStep step,
        string comment,
        CancellationToken cancel = default)
    {
        SetUpdatePlan? plan = null;
        if (step == ReviewStep.Published)
        {
            await sets.PreloadQuestions(user, teamId, cancel);
            plan = await authorizer.Read(
                user, teamId, TeamRight.Review, context => planner.PlanRequested(context, set, cancel), cancel);
        }

        return await authorizer.Write(user, teamId, TeamRight.Review, async context =>
        {
            await Lock(context, set);
            if (TeamQuestionWorkflow.FindCommentRefusal(step, comment) is { } refusal)
            {
                return refusal;
            }

            if (await QuestionSets.QuerySet(context, set).SingleOrDefaultAsync() is not { } stored)
            {
                return new Refusal.NotFound();
            }

            var isUnchanged = HashForReview(stored) == contentHash;
            return isUnchanged ? await SaveStep(context, stored, step, comment, plan) : new TeamRefusal.EditConflict();
        }, cancel);
    }

    /// <summary>Determines whether the team requires a second person to approve its sets.</summary>
    internal static Task<bool> AreRequired(TeamContext context) =>
        context.Db.Teams.AnyAsync(row => row.Id == context.TeamId && row.ReviewsSets);

    /// <summary>Requests approval of a draft, at most once.</summary>
    internal static async Task RequestApproval(TeamContext context, Guid set, SetUpdateRequest? update = null)
    {
        var user = context.User;
        var json = update?.Serialize();
        var updated = await QuestionSets.QuerySet(context, set)
            .Where(row => !row.IsInReview || row.RequestedUpdate != json)
            .ExecuteUpdateAsync(rows => rows
                .SetProperty(row => row.IsInReview, true)
                .SetProperty(row => row.RequestedUpdate, json)
                .SetProperty(row => row.ChangedBy, row => (Guid?)(row.ChangedBy ?? user)));
        if (updated == 1)
        {
            var draft = await QuestionSets.QuerySet(context, set).Select(row => row.Draft).SingleAsync();
            await TeamQuestionEvents.Add(context, set, LinkKey.Hash(draft), ReviewStep.SentToReview, "");
        }
    }

    /// <summary>Covers a requested update, whose questions can change while the draft stays the same.</summary>
    private static string HashForReview(QuestionSetRow row) => LinkKey.Hash(row.Draft + row.RequestedUpdate);

    /// <summary>Keeps another draft from being saved before this one is published.</summary>
    private static async Task Lock(TeamContext context, Guid set)
    {
        await context.Lock();
        await QuestionSets.QuerySet(context, set)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Title, row => row.Title));
    }

    private async Task<Result<Done>> Publish(TeamContext context, QuestionSetRow set, SetUpdatePlan? plan)
    {
        if (set.RequestedUpdate is null || !await context.QueryOpenTests(set.Id).AnyAsync())
        {
            var check = await sets.Publish(context, set.Id);
            return check?.Version is null ? new TeamRefusal.SetHasErrors() : new Done();
        }

        if (plan is null || plan.Request != SetUpdateRequest.Find(set))
        {
            return new TeamRefusal.EditConflict();
        }

        return (await planner.Commit(context, plan)).Map(_ => new Done());
    }

    private async Task<Result<Done>> SaveStep(
        TeamContext context, QuestionSetRow set, ReviewStep step, string comment, SetUpdatePlan? plan)
    {
        if (step == ReviewStep.Published && set.ChangedBy == context.User)
        {
            return new TeamRefusal.SelfApproval();
        }

        var state = set.IsInReview ? TeamQuestionState.InReview : TeamQuestionState.Draft;
        if (step is not (ReviewStep.Commented or ReviewStep.SentBack or ReviewStep.Published)
            || TeamQuestionWorkflow.GetNextState(state, step, context.Role) is not { } next)
        {
            return new TeamRefusal.StepNotAllowed();
        }

        if (step == ReviewStep.Published)
        {
            var result = await Publish(context, set, plan);
            if (result is not Done)
            {
                return result;
            }
        }

        await QuestionSets.QuerySet(context, set.Id)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.IsInReview, next == TeamQuestionState.InReview));
        await TeamQuestionEvents.Add(context, set.Id, LinkKey.Hash(set.Draft), step, comment);
        return new Done();
    }
}
