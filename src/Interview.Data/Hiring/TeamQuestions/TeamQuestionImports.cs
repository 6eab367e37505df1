using System.Collections.Immutable;
using Interview.Data.Code;
using Interview.Data.Hiring.Sets;
using Interview.Data.Model;
using Interview.Data.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.TeamQuestions;

/// <summary>Saves the questions of an imported file, or undoes an import. Each operation is atomic.</summary>
public sealed class TeamQuestionImports(
    TeamAuthorizer authorizer, ExerciseProofs proofs, TeamQuestionBatches batches, TeamQuestionStore questionStore)
{
    // Precedes the file name in a question's history. ListOrigins parses the name back out of that comment.
    private const string FileCommentPrefix = "Imported from ";
    private const int MaxFileNameLength = 255;

    /// <summary>Updates questions, and adds those that the team doesn't have yet.</summary>
    /// <param name="fileName">The name of the file, or null for pasted text.</param>
    /// <param name="importedSet">
    /// The set that comes with the questions, if any. It names them by their edits' IDs.
    /// </param>
    public async Task<Result<TeamQuestionImport>> Save(
        Guid user,
        Guid teamId,
        string? fileName,
        ImmutableArray<TeamQuestionEdit> edits,
        ImportedSet? importedSet = null,
        CancellationToken cancel = default)
    {
        if (!await proofs.AreValid(user, edits.Select(edit => edit.Question), cancel))
        {
            return await authorizer.Refuse(user, teamId, TeamRight.Curate, new TeamRefusal.InvalidExercise(), cancel);
        }

        var comment = fileName is { Length: <= MaxFileNameLength } ? FileCommentPrefix + fileName : "";
        return await authorizer.Write(
            user, teamId, TeamRight.Curate, context => Save(context, edits, importedSet, comment), cancel);
    }

    /// <summary>
    /// Restores what an import updated and removes what it added, unless any of it has changed since.
    /// </summary>
    /// <returns>The number of added questions that were retired instead, because they're already in use.</returns>
    public Task<Result<int>> Undo(
        Guid user, Guid teamId, TeamQuestionImport import, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Curate, context => Undo(context, import), cancel);

    /// <summary>Says where each of the team's questions came from, by its ID.</summary>
    public Task<IReadOnlyDictionary<string, TeamQuestionOrigin>?> ListOrigins(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyDictionary<string, TeamQuestionOrigin>>(
            user, teamId, TeamRight.Curate, async context =>
        {
            var events = await context.Db.TeamQuestionEvents
                .Where(row => row.TeamId == teamId && row.Step == ReviewStep.Written)
                .OrderBy(row => row.Id)
                .Select(row => new { row.QuestionId, row.At, row.Comment })
                .ToListAsync(cancel);
            return events.DistinctBy(row => row.QuestionId).ToDictionary(
                row => OwnQuestions.FormatId(row.QuestionId),
                row => new TeamQuestionOrigin(row.At, ParseFileName(row.Comment)),
                StringComparer.Ordinal);
        }, cancel);

    private static string? ParseFileName(string comment) =>
        comment.StartsWith(FileCommentPrefix, StringComparison.Ordinal) ? comment[FileCommentPrefix.Length..] : null;

    private async Task<Result<TeamQuestionImport>> Save(
        TeamContext context, ImmutableArray<TeamQuestionEdit> edits, ImportedSet? set, string comment)
    {
        await context.Lock();
        if (set is not null && await SetImports.FindRefusal(context, set) is { } refusal)
        {
            return refusal;
        }

        var previous = await TeamQuestionStore.QueryRows(context).AsNoTracking().ToDictionaryAsync(row => row.Id);
        var saved = await batches.Save(context, edits, comment);
        if (saved is not IReadOnlyList<string> ids)
        {
            return saved.Refusal!;
        }

        var changes = ImmutableArray.CreateBuilder<ImportedTeamQuestion>();
        foreach (var (question, id) in edits.Select(edit => edit.Question).Zip(ids))
        {
            var key = OwnQuestions.ParseKey(id)!.Value;
            var before = previous.GetValueOrDefault(key);

            // A different ID means that the question duplicates another, so it wasn't saved.
            if (question.Id == id && before?.ContentHash != question.ContentHash)
            {
                changes.Add(new ImportedTeamQuestion(key, question.ContentHash, before));
            }
        }

        var savedIds = edits.Zip(ids)
            .ToDictionary(pair => pair.First.Question.Id, pair => pair.Second, StringComparer.Ordinal);
        set = set?.MapQuestions(id => savedIds.GetValueOrDefault(id, id));
        return new TeamQuestionImport(context.TeamId, ids, changes.ToImmutable())
        {
            Set = set is null ? null : await SetImports.Save(context, set, ids.Count),
        };
    }

    private async Task<Result<int>> Undo(TeamContext context, TeamQuestionImport import)
    {
        if (import.TeamId != context.TeamId)
        {
            return new Refusal.NotFound();
        }

        await context.Lock();
        var rows = await TeamQuestionStore.QueryRows(context).AsNoTracking().ToDictionaryAsync(row => row.Id);
        if (import.Changes.Any(change => rows.GetValueOrDefault(change.Key)?.ContentHash != change.ContentHash))
        {
            return new TeamRefusal.EditConflict();
        }

        if (import.Changes.Any(change => rows[change.Key].IncompleteSource is not null))
        {
            return new TeamRefusal.QuestionIncomplete();
        }

        if (import.Set is { } set)
        {
            if (!await SetImports.CanUndo(context, set))
            {
                return new TeamRefusal.EditConflict();
            }

            await SetImports.Undo(context, set);
        }

        var restored = import.Changes.Select(change => change.Previous).OfType<OwnQuestionRow>().ToList();
        await TeamQuestionEvents.KeepTexts(context, restored.ConvertAll(row => row.Id));
        foreach (var previous in restored)
        {
            Restore(context, previous, isRetired: rows[previous.Id].State == TeamQuestionState.Retired);
        }

        await questionStore.ReviseSnapshots(context, restored.Where(row => row.State == TeamQuestionState.Published));
        var added = import.Changes.Where(change => change.Previous is null).Select(change => rows[change.Key]).ToList();
        var retiredCount = await Remove(context, added);
        await context.WriteAuditEntry(TeamAction.UndidImport, context.TeamId, $"{import.Changes.Length}");
        return retiredCount;
    }

    // The earlier text gets its earlier state back, so it doesn't need a second approval.
    private static void Restore(TeamContext context, OwnQuestionRow previous, bool isRetired)
    {
        var row = new OwnQuestionRow
        {
            Id = previous.Id,
            OwnerKind = previous.OwnerKind,
            OwnerId = previous.OwnerId,
            Source = previous.Source,
            ContentHash = previous.ContentHash,
            ChangedAt = context.Now,
            State = isRetired ? TeamQuestionState.Retired : previous.State,
        };
        context.Db.Entry(row).State = EntityState.Modified;
        TeamQuestionEvents.AddUnsaved(
            context, previous.Id, previous.ContentHash, ReviewStep.Written, "Undid an import.");
    }

    /// <summary>Deletes questions, so that they can be imported again. Returns how many were retired instead.</summary>
    private static async Task<int> Remove(TeamContext context, List<OwnQuestionRow> rows)
    {
        var used = await ListUsed(context, rows.ConvertAll(row => OwnQuestions.FormatId(row.Id)));
        var usedRows = rows.FindAll(row => used.Contains(OwnQuestions.FormatId(row.Id)));
        foreach (var row in usedRows)
        {
            TeamQuestionEvents.AddUnsaved(context, row.Id, row.ContentHash, ReviewStep.Retired, "Undid an import.");
        }

        var retired = usedRows.ConvertAll(row => row.Id);
        var deleted = rows.Select(row => row.Id).Except(retired).ToList();
        await TeamQuestionStore.QueryRows(context).Where(row => retired.Contains(row.Id))
            .ExecuteUpdateAsync(update => update.SetProperty(row => row.State, TeamQuestionState.Retired));
        await TeamQuestionStore.QueryRows(context).Where(row => deleted.Contains(row.Id)).ExecuteDeleteAsync();
        await context.Db.TeamQuestionEvents.Where(row => deleted.Contains(row.QuestionId)).ExecuteDeleteAsync();
        return retired.Count;
    }

    // A question has a snapshot once it's been reviewed, asked, or published in a set.
    private static async Task<HashSet<string>> ListUsed(TeamContext context, List<string> ids)
    {
        var snapshots = await context.Db.Contents
            .Where(row => ids.Contains(row.QuestionId)).Select(row => row.QuestionId).ToListAsync();
        var drafts = await context.Db.QuestionSets
            .Where(row => row.TeamId == context.TeamId).Select(row => row.Draft).ToListAsync();

        // A draft is JSON, which has each of its questions' IDs in quotes.
        var used = drafts.SelectMany(draft => draft.Split('"')).ToHashSet(StringComparer.Ordinal);
        used.UnionWith(snapshots);
        return used;
    }
}
