using Interview.Data.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.TeamQuestions;

/// <summary>Reads and restores the earlier texts of a team's question.</summary>
public sealed class TeamQuestionHistories(TeamAuthorizer authorizer, OwnQuestions own, TeamQuestionAutosave autosave)
{
    /// <summary>Lists a question's texts by their hashes, or returns null if it isn't found.</summary>
    /// <remarks>Of those that were replaced before data format 8, only a test's or a reviewer's was kept.</remarks>
    public Task<IReadOnlyDictionary<string, string>?> ListTexts(
        Guid user, Guid teamId, string id, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyDictionary<string, string>?>(user, teamId, TeamRight.Read, async context =>
        {
            var key = OwnQuestions.ParseKey(id);
            var texts = await TeamQuestionStore.QueryRows(context).Where(row => row.Id == key)
                .Select(row => new { Hash = row.ContentHash, row.Source })
                .ToListAsync(cancel);
            if (texts.Count == 0)
            {
                return null;
            }

            texts.AddRange(await context.Db.TeamQuestionEvents.Where(row => row.QuestionId == key && row.Source != null)
                .Select(row => new { Hash = row.ContentHash, Source = row.Source! })
                .ToListAsync(cancel));
            texts.AddRange(await context.Db.Contents.Where(row => row.QuestionId == id)
                .Select(row => new { row.Hash, row.Source })
                .ToListAsync(cancel));
            return texts.DistinctBy(text => text.Hash, StringComparer.Ordinal)
                .ToDictionary(text => text.Hash, text => text.Source, StringComparer.Ordinal);
        }, cancel);

    /// <summary>Makes an earlier text the current one, as a new edit. The call is idempotent.</summary>
    /// <param name="basis">The <see cref="TeamQuestion.LatestSource"/> that the member saw.</param>
    public async Task<Result<Done>> Restore(
        Guid user, Guid teamId, string id, string basis, string contentHash, CancellationToken cancel = default)
    {
        var source = (await ListTexts(user, teamId, id, cancel))?.GetValueOrDefault(contentHash);
        if (source is null || own.Parse(id, source).Question is not { } question)
        {
            return new Refusal.NotFound();
        }

        var edit = new AutosaveEdit(basis, question, OpenedAt: DateTimeOffset.MaxValue);
        return await autosave.Save(user, teamId, edit, cancel);
    }
}
