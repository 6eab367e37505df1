using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Model;
using Interview.Data.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Messages;

/// <summary>Finds the questions and question sets that a member needs to approve or revise.</summary>
public sealed class OpenReviews(TeamAuthorizer authorizer, OwnQuestions own)
{
    /// <summary>Lists the question sets, then the questions, that a member needs to approve or revise.</summary>
    public Task<IReadOnlyList<OpenReview>?> ListForMember(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<OpenReview>>(user, teamId, TeamRight.Review, async context =>
        {
            var db = context.Db;
            var found = new List<OpenReview?>();
            var sets = await db.QuestionSets.Where(row => row.TeamId == teamId)
                .Where(row => row.IsInReview || db.TeamQuestionEvents.Any(
                    eventRow => eventRow.QuestionId == row.Id && eventRow.Step == ReviewStep.SentBack))
                .OrderBy(row => row.Id).ToListAsync(cancel);
            var items = await db.OwnQuestions
                .Where(row => row.OwnerId == teamId && row.OwnerKind == OwnerKind.Organization)
                .Where(row => row.State == TeamQuestionState.InReview
                    || (row.State == TeamQuestionState.Draft && db.TeamQuestionEvents.Any(
                        eventRow => eventRow.QuestionId == row.Id && eventRow.Step == ReviewStep.SentBack)))
                .OrderBy(row => row.Id).ToListAsync(cancel);
            var ids = sets.Select(row => row.Id).Concat(items.Select(row => row.Id)).ToList();
            var events = await db.TeamQuestionEvents
                .Where(eventRow => ids.Contains(eventRow.QuestionId) && eventRow.Step != ReviewStep.Commented)
                .OrderBy(eventRow => eventRow.Id).ToListAsync(cancel);
            var steps = events.ToLookup(eventRow => eventRow.QuestionId);
            found.AddRange(sets.Select(row => FindForSet(context, row, [.. steps[row.Id]])));
            found.AddRange(items.Select(row => FindForItem(context, row, [.. steps[row.Id]])));
            return [.. found.OfType<OpenReview>()];
        }, cancel);

    private static OpenReview? FindForSet(TeamContext context, QuestionSetRow row, List<TeamQuestionEventRow> steps)
    {
        var kind = GetSetNotice(context, row, steps);
        return kind == NoticeKinds.None ? null : new OpenReview(kind, row.Id, row.Title, IsSet: true);
    }

    private static NoticeKinds GetSetNotice(TeamContext context, QuestionSetRow row, List<TeamQuestionEventRow> steps)
    {
        var isAuthor = row.ChangedBy == context.User;
        if (row.IsInReview)
        {
            return GetApprovalNotice(isAuthor);
        }

        var isUnchanged = steps.LastOrDefault()?.ContentHash == LinkKey.Hash(row.Draft);
        return isUnchanged ? GetChangesNotice(context, isAuthor, steps) : NoticeKinds.None;
    }

    private static NoticeKinds GetApprovalNotice(bool isAuthor) =>
        isAuthor ? NoticeKinds.None : NoticeKinds.ApprovalDue;

    /// <summary>
    /// Returns the member's change request notice, if any. Change requests go to the author and to the member who
    /// requested the review.
    /// </summary>
    private static NoticeKinds GetChangesNotice(TeamContext context, bool isAuthor, List<TeamQuestionEventRow> steps)
    {
        if (steps is not [.., var reviewRequest, { Step: ReviewStep.SentBack }])
        {
            return NoticeKinds.None;
        }

        var isRecipient = isAuthor || reviewRequest.By == context.User;
        return isRecipient && context.Role.Allows(TeamRight.Curate) ? NoticeKinds.ChangesWanted : NoticeKinds.None;
    }

    private OpenReview? FindForItem(TeamContext context, OwnQuestionRow row, List<TeamQuestionEventRow> steps)
    {
        var isAuthor = steps.Exists(
            eventRow => eventRow.Step == ReviewStep.Written
                && eventRow.ContentHash == row.ContentHash
                && eventRow.By == context.User);
        var kind = row.State == TeamQuestionState.InReview
            ? GetApprovalNotice(isAuthor)
            : GetChangesNotice(context, isAuthor, steps);
        if (kind == NoticeKinds.None)
        {
            return null;
        }

        var question = own.ToQuestion(row);
        return question is null ? null : new OpenReview(kind, row.Id, question.Title, IsSet: false);
    }
}

/// <summary>A question or question set that a member needs to approve or revise.</summary>
/// <param name="Kind"><see cref="NoticeKinds.ApprovalDue"/> or <see cref="NoticeKinds.ChangesWanted"/>.</param>
/// <param name="Id">The id of the set, or the key of the question.</param>
/// <param name="IsSet">Whether it's a set.</param>
public sealed record OpenReview(NoticeKinds Kind, Guid Id, string Title, bool IsSet);
