using Interview.Data.Deletions;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Sets;

/// <summary>Duplicates, archives, and deletes question sets.</summary>
public sealed class SetLifecycle(TeamAuthorizer authorizer)
{
    /// <summary>Copies a set's rows, but not its candidates or approval. Both sets ask the same questions.</summary>
    public Task<Result<Guid>> Duplicate(
        Guid user, Guid teamId, Guid set, CancellationToken cancel = default) =>
        authorizer.Write<Guid>(user, teamId, TeamRight.Curate, async context =>
        {
            if (await QuestionSets.QuerySet(context, set).SingleOrDefaultAsync() is not { } row)
            {
                return new Refusal.NotFound();
            }

            var title = $"{row.Title} (copy)";
            return await QuestionSets.Add(
                context, QuestionSets.IsValidTitle(title) ? title : row.Title, QuestionSets.ParseDraft(row));
        }, cancel);

    /// <summary>Archives or restores a set. Those who are already invited can take their test either way.</summary>
    public Task<Result<Done>> SetArchived(
        Guid user, Guid teamId, Guid set, bool isArchived, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Curate, async context =>
        {
            await context.Lock();
            var query = QuestionSets.QuerySet(context, set);
            if (await query.SingleOrDefaultAsync() is not { } stored)
            {
                return new Refusal.NotFound();
            }

            if (stored.IsArchived != isArchived)
            {
                await query.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.IsArchived, isArchived));
                var action = isArchived ? TeamAction.ArchivedSet : TeamAction.RestoredSet;
                await context.WriteAuditEntry(action, set, stored.Title);
            }

            return new Done();
        }, cancel);

    /// <summary>Deletes a set that has no test or interview. Its questions stay.</summary>
    public Task<Result<Done>> Delete(Guid user, Guid teamId, Guid set, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Curate, async context =>
        {
            await context.Lock();
            if (await QuestionSets.QuerySet(context, set).SingleOrDefaultAsync() is not { } row)
            {
                return new Refusal.NotFound();
            }

            if (!await TryDeleteUnused(context.Db, set))
            {
                return new TeamRefusal.SetInUse();
            }

            await DeletionLog.Add(context.Db, DeletionKind.QuestionSet, set, context.Now);
            await context.WriteAuditEntry(TeamAction.DeletedSet, set, row.Title);
            return new Done();
        }, cancel);

    internal static async Task<bool> TryDeleteUnused(InterviewDb db, Guid set)
    {
        if (await db.Assessments.AnyAsync(row => row.SetId == set)
            || await db.LiveInterviews.AnyAsync(row => row.SetId == set))
        {
            return false;
        }

        await db.TeamQuestionEvents.Where(row => row.QuestionId == set).ExecuteDeleteAsync();
        return await db.QuestionSets.Where(row => row.Id == set).ExecuteDeleteAsync() > 0;
    }
}
