using System.Collections.Immutable;
using Interview.Data.Code;
using Interview.Data.Model;
using Interview.Data.Questions;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.TeamQuestions;

/// <summary>Adds, updates, and retires many of a team's questions at once, all or none.</summary>
public sealed class TeamQuestionBatches(
    TeamAuthorizer authorizer, ExerciseProofs proofs, TeamQuestionStore questionStore)
{
    /// <summary>Updates questions, and adds those that the team doesn't have yet.</summary>
    /// <returns>The team's ID for each question, in order.</returns>
    public async Task<Result<IReadOnlyList<string>>> Save(
        Guid user, Guid teamId, ImmutableArray<TeamQuestionEdit> edits, CancellationToken cancel = default)
    {
        if (!await proofs.AreValid(user, edits.Select(edit => edit.Question), cancel))
        {
            return await authorizer.Refuse(user, teamId, TeamRight.Curate, new TeamRefusal.InvalidExercise(), cancel);
        }

        return await authorizer.Write(
            user, teamId, TeamRight.Curate, context => Save(context, edits, comment: ""), cancel);
    }

    /// <summary>Retires questions, including drafts, unless one has changed since the member saw it.</summary>
    public Task<Result<Done>> Retire(
        Guid user, Guid teamId, ImmutableArray<Question> questions, CancellationToken cancel = default) =>
        authorizer.Write(
            user, teamId, TeamRight.Curate, context => SetState(context, questions, TeamQuestionState.Retired), cancel);

    /// <summary>Publishes questions, including retired ones, unless the team requires approval.</summary>
    public Task<Result<Done>> Publish(
        Guid user, Guid teamId, ImmutableArray<Question> questions, CancellationToken cancel = default) =>
        authorizer.Write(
            user,
            teamId,
            TeamRight.Curate,
            context => SetState(context, questions, TeamQuestionState.Published),
            cancel);

    /// <summary>Saves edits, with a comment for each question's history.</summary>
    internal async Task<Result<IReadOnlyList<string>>> Save(
        TeamContext context, ImmutableArray<TeamQuestionEdit> edits, string comment)
    {
        await context.Lock();
        var rows = await TeamQuestionStore.QueryRows(context).Where(row => row.State != TeamQuestionState.Retired)
            .ToDictionaryAsync(row => OwnQuestions.FormatId(row.Id), StringComparer.Ordinal);
        var updates = edits.Where(edit => edit.Basis is not null).ToList();
        updates.RemoveAll(edit => GetStoredHash(edit) == edit.Question.ContentHash);
        if (updates.Exists(edit => GetStoredHash(edit) != edit.Basis))
        {
            return new TeamRefusal.EditConflict();
        }

        var updated = updates.ConvertAll(edit => edit.Question);
        var (added, idsByText) = DeduplicateNewQuestions(edits, rows, updated);
        var result = await questionStore.Save(context, [.. updated, .. added], comment);
        if (result is Refusal refusal)
        {
            return refusal;
        }

        if (!await TeamQuestionStore.RequiresApproval(context))
        {
            foreach (var question in updated)
            {
                Audit(context, TeamAction.PublishedItem, question);
            }

            await context.Db.SaveChangesAsync();
        }

        return edits.Select(GetSavedId).ToList();

        string? GetStoredHash(TeamQuestionEdit edit) => rows.GetValueOrDefault(edit.Question.Id)?.ContentHash;

        string GetSavedId(TeamQuestionEdit edit) =>
            edit.Basis is null ? idsByText[OwnQuestions.GetTextWithoutId(edit.Question)] : edit.Question.Id;
    }

    /// <summary>Returns the new questions that aren't copies, and the ID under which each text is saved.</summary>
    private static (List<Question> Added, Dictionary<string, string> IdsByText) DeduplicateNewQuestions(
        ImmutableArray<TeamQuestionEdit> edits, Dictionary<string, OwnQuestionRow> rows, List<Question> updated)
    {
        var idsByText = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var id in rows.Keys.Except(updated.Select(question => question.Id), StringComparer.Ordinal))
        {
            idsByText.TryAdd(OwnQuestions.GetTextWithoutId(rows[id].Source, id), id);
        }

        var added = new List<Question>();
        foreach (var question in edits.Where(edit => edit.Basis is null).Select(edit => edit.Question))
        {
            var isNewText = idsByText.TryAdd(OwnQuestions.GetTextWithoutId(question), question.Id);
            if (isNewText)
            {
                added.Add(question);
            }
        }

        return (added, idsByText);
    }

    private async Task<Result<Done>> SetState(
        TeamContext context, ImmutableArray<Question> questions, TeamQuestionState state)
    {
        await context.Lock();
        var keys = questions.Select(question => OwnQuestions.ParseKey(question.Id) ?? Guid.Empty).ToList();
        var query = TeamQuestionStore.QueryRows(context).Where(row => keys.Contains(row.Id));
        var rows = await query.ToDictionaryAsync(row => OwnQuestions.FormatId(row.Id), StringComparer.Ordinal);
        if (questions.Any(question => rows.GetValueOrDefault(question.Id)?.ContentHash != question.ContentHash))
        {
            return rows.Count < keys.Count ? new Refusal.NotFound() : new TeamRefusal.EditConflict();
        }

        if (state == TeamQuestionState.Published && await TeamQuestionStore.RequiresApproval(context))
        {
            return new TeamRefusal.ApprovalRequired();
        }

        var step = state == TeamQuestionState.Retired ? ReviewStep.Retired : ReviewStep.Published;
        var action = state == TeamQuestionState.Retired ? TeamAction.RetiredItem : TeamAction.PublishedItem;
        foreach (var question in questions.Where(question => rows[question.Id].State != state))
        {
            TeamQuestionEvents.AddUnsaved(context, rows[question.Id].Id, question.ContentHash, step, comment: "");
            Audit(context, action, question);
        }

        await query.ExecuteUpdateAsync(update => update.SetProperty(row => row.State, state));
        if (state == TeamQuestionState.Published)
        {
            await questionStore.ReviseSnapshots(context, rows.Values);
        }

        await context.Db.SaveChangesAsync();
        return new Done();
    }

    private static void Audit(TeamContext context, TeamAction action, Question question) => context.AddAuditEntry(
        action, OwnQuestions.ParseKey(question.Id)!.Value, new AuditDetails { Detail = question.Title });
}

/// <summary>A new question, or a new version of one.</summary>
/// <param name="Basis">The content hash of the version that it replaces, or null for a new question.</param>
public sealed record TeamQuestionEdit(Question Question, string? Basis);
