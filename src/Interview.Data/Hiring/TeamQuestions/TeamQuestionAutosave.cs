using Interview.Data.Code;
using Interview.Data.Model;
using Interview.Data.Questions;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.TeamQuestions;

/// <summary>Saves a team's question while a member types, even if it isn't valid yet.</summary>
public sealed class TeamQuestionAutosave(
    TeamAuthorizer authorizer, ExerciseProofs proofs, TeamQuestionStore questionStore, QuestionRevisions revisions)
{
    /// <summary>A member's edits within this time share one entry in the history and the audit log.</summary>
    private static readonly TimeSpan HistoryInterval = TimeSpan.FromMinutes(10);

    /// <summary>Saves a valid question, unless someone else has changed it. The call is idempotent.</summary>
    public async Task<Result<Done>> Save(Guid user, Guid teamId, AutosaveEdit edit, CancellationToken cancel = default)
    {
        var question = edit.Question;
        if (!await proofs.AreValid(user, [question], cancel))
        {
            return await authorizer.Refuse(user, teamId, TeamRight.Curate, new TeamRefusal.InvalidExercise(), cancel);
        }

        return await authorizer.Write(user, teamId, TeamRight.Curate, async context =>
        {
            var found = await FindUnchanged(context, question.Id, edit.Basis, question.Source);
            if (found is not OwnQuestionRow row)
            {
                return found.Refusal!;
            }

            await SetIncompleteSource(context, row, source: null);
            return await SaveText(context, row, edit);
        }, cancel);
    }

    /// <summary>Keeps text that isn't a valid question beside the last text that was. The call is idempotent.</summary>
    /// <param name="basis">The <see cref="TeamQuestion.LatestSource"/> that the member edited.</param>
    public Task<Result<Done>> SaveIncomplete(
        Guid user, Guid teamId, string id, string basis, string source, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Curate, async context =>
        {
            var found = await FindUnchanged(context, id, basis, source);
            if (found is OwnQuestionRow row)
            {
                await SetIncompleteSource(context, row, source == row.Source ? null : source);
            }

            return found.Map(_ => new Done());
        }, cancel);

    private static async Task<Result<OwnQuestionRow>> FindUnchanged(
        TeamContext context, string id, string basis, string source)
    {
        await context.Lock();
        var key = OwnQuestions.ParseKey(id);
        var stored = await TeamQuestionStore.QueryRows(context).AsNoTracking()
            .SingleOrDefaultAsync(row => row.Id == key);
        if (stored is null || stored.State == TeamQuestionState.Retired)
        {
            return new Refusal.NotFound();
        }

        var latest = stored.IncompleteSource ?? stored.Source;
        return latest == basis || latest == source ? stored : new TeamRefusal.EditConflict();
    }

    private static Task<int> SetIncompleteSource(TeamContext context, OwnQuestionRow stored, string? source) =>
        TeamQuestionStore.QueryRows(context).Where(row => row.Id == stored.Id)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.IncompleteSource, source));

    private async Task<Result<Done>> SaveText(TeamContext context, OwnQuestionRow stored, AutosaveEdit edit)
    {
        if (stored.ContentHash == edit.Question.ContentHash || await TryContinueEdit(context, stored, edit))
        {
            return new Done();
        }

        return await questionStore.SaveAndAudit(context, edit.Question);
    }

    /// <summary>Extends the member's latest edit, if it's recent and nothing has happened to it since.</summary>
    private async Task<bool> TryContinueEdit(TeamContext context, OwnQuestionRow stored, AutosaveEdit edit)
    {
        var question = edit.Question;
        var events = context.Db.TeamQuestionEvents.Where(row => row.QuestionId == stored.Id);
        var last = await events.OrderByDescending(row => row.Id).FirstOrDefaultAsync();
        if (last is not { Step: ReviewStep.Written, Comment: "" } || last.By != context.User
            || last.At < edit.OpenedAt)
        {
            return false;
        }

        var stateAfterEdit = await TeamQuestionStore.RequiresApproval(context)
            ? TeamQuestionState.Draft
            : TeamQuestionState.Published;
        if (stored.State != stateAfterEdit || context.Now - last.At > HistoryInterval)
        {
            return false;
        }

        await events.Where(row => row.Id == last.Id)
            .ExecuteUpdateAsync(rows => rows
                .SetProperty(row => row.ContentHash, question.ContentHash)
                .SetProperty(row => row.Source, (string?)null));
        await TeamQuestionStore.QueryRows(context).Where(row => row.Id == stored.Id).ExecuteUpdateAsync(rows => rows
            .SetProperty(row => row.Source, question.Source)
            .SetProperty(row => row.ContentHash, question.ContentHash)
            .SetProperty(row => row.ChangedAt, context.Now));
        if (stateAfterEdit == TeamQuestionState.Published)
        {
            await revisions.ContinueEdit(context, question);
        }

        return true;
    }
}

/// <summary>A valid text from a question's editor.</summary>
/// <param name="Basis">The <see cref="TeamQuestion.LatestSource"/> that the member edited.</param>
/// <param name="OpenedAt">When the editor was opened. The text that it had then stays in the history.</param>
public sealed record AutosaveEdit(string Basis, Question Question, DateTimeOffset OpenedAt);
