using Interview.Data.Model;
using Interview.Data.Teams.Items;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Sets;

/// <summary>Handles second-person approval of question sets, for organizations that require it.</summary>
/// <remarks><see cref="QuestionSets.Publish(Guid, Guid, Guid, CancellationToken)"/> requests the approval.</remarks>
public sealed class SetReviews
{
    private readonly TeamAuthorizer _authorizer;
    private readonly QuestionSets _sets;

    internal SetReviews(TeamAuthorizer authorizer, QuestionSets sets)
    {
        (_authorizer, _sets) = (authorizer, sets);
    }

    /// <summary>Returns the approval status of a set's draft, or null if the set isn't found.</summary>
    public Task<SetReview?> Find(Guid user, Guid organization, Guid set, CancellationToken cancel = default) =>
        _authorizer.Read(user, organization, TeamRight.Read, async work =>
            await QuestionSets.QuerySet(work, set).SingleOrDefaultAsync(cancel) is { } row
                ? new SetReview(
                    row.IsInReview,
                    row.IsInReview && row.ChangedBy != user && work.Role.Allows(TeamRight.Review),
                    LinkKey.Hash(row.Draft),
                    [.. await ItemEvents.List(work, set, cancel)])
                : null, cancel);

    /// <summary>
    /// Comments on a draft, sends it back, or approves and publishes it. Authors can't approve their own.
    /// </summary>
    /// <param name="contentHash">
    /// The hash of the draft that the member saw. The call fails if there's a newer draft.
    /// </param>
    /// <param name="step">
    /// <see cref="ItemStep.Commented"/>, <see cref="ItemStep.SentBack"/>, or <see cref="ItemStep.Published"/>.
    /// </param>
    /// <param name="comment">The comment. Required only for <see cref="ItemStep.Commented"/>.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public async Task<bool> ApplyStep(
        Guid user,
        Guid organization,
        Guid set,
        string contentHash,
        ItemStep step,
        string comment,
        CancellationToken cancel = default)
    {
        if (step == ItemStep.Published)
        {
            await _sets.PreloadQuestions(user, organization, cancel);
        }

        return await _authorizer.Write(user, organization, TeamRight.Review, async work =>
        {
            // Lock the set, so that no other draft is saved before this one is published.
            await QuestionSets.QuerySet(work, set)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Title, row => row.Title));
            if (comment.Length > TeamItems.MaxCommentLength
                || (step == ItemStep.Commented && string.IsNullOrWhiteSpace(comment))
                || await QuestionSets.QuerySet(work, set).SingleOrDefaultAsync() is not { } row
                || LinkKey.Hash(row.Draft) != contentHash
                || GetNextState(row, step, work) is not { } next
                || (step == ItemStep.Published && await _sets.Publish(work, set) is not { Version: not null }))
            {
                return false;
            }

            await QuestionSets.QuerySet(work, set).ExecuteUpdateAsync(
                rows => rows.SetProperty(it => it.IsInReview, next == ItemState.InReview));
            return await ItemEvents.Add(work, set, contentHash, step, comment);
        }, cancel);
    }

    /// <summary>Determines whether the organization requires a second person to approve its sets.</summary>
    internal static Task<bool> AreRequired(TeamContext work) =>
        work.Db.Organizations.AnyAsync(row => row.Id == work.Organization && row.ReviewsSets);

    /// <summary>Requests approval of a draft, at most once.</summary>
    internal static async Task RequestApproval(TeamContext work, Guid set)
    {
        var user = work.User;
        if (await QuestionSets.QuerySet(work, set).Where(row => !row.IsInReview).ExecuteUpdateAsync(rows => rows
            .SetProperty(row => row.IsInReview, true)
            .SetProperty(row => row.ChangedBy, row => (Guid?)(row.ChangedBy ?? user))) == 1)
        {
            var draft = await QuestionSets.QuerySet(work, set).Select(row => row.Draft).SingleAsync();
            await ItemEvents.Add(work, set, LinkKey.Hash(draft), ItemStep.SentToReview, "");
        }
    }

    private static ItemState? GetNextState(QuestionSetRow row, ItemStep step, TeamContext work) =>
        step is ItemStep.Commented or ItemStep.SentBack or ItemStep.Published
        && (step != ItemStep.Published || row.ChangedBy != work.User)
            ? ItemWorkflow.GetNextState(row.IsInReview ? ItemState.InReview : ItemState.Draft, step, work.Role)
            : null;
}
