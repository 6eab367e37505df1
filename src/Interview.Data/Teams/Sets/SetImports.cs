using System.Collections.Immutable;
using Interview.Data.Code;
using Interview.Data.Questions;
using Interview.Data.Teams.Items;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Sets;

/// <summary>Imports a team's question sets from files.</summary>
public sealed class SetImports(TeamAuthorizer authorizer, ExerciseProofs proofs, TeamItems items, OwnQuestions own)
{
    /// <summary>Saves a set's draft and its questions atomically.</summary>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    /// <returns>The id of the set.</returns>
    public async Task<TeamResult<Guid>> Save(
        Guid user, Guid teamId, ImportedSet imported, CancellationToken cancel = default)
    {
        if (!await proofs.AreValid(user, imported.Questions, cancel))
        {
            return await authorizer.Refuse(user, teamId, TeamRight.Curate, TeamOutcome.InvalidExercise, cancel);
        }

        return await authorizer.Write<TeamResult<Guid>>(user, teamId, TeamRight.Curate, async work =>
        {
            if (!QuestionSets.IsValidTitle(imported.Title))
            {
                return TeamOutcome.InvalidTitle;
            }

            await work.Lock();
            if (imported.Replaces is { } expected && !await IsUnchanged(work, imported.Set, expected))
            {
                return TeamOutcome.EditConflict;
            }

            var outcome = await items.Save(work, imported.Questions);
            if (outcome != TeamOutcome.Succeeded)
            {
                return outcome;
            }

            var set = await UpdateOrAdd(work, imported);
            await work.WriteAuditEntry(TeamAction.ImportedSet, set, $"{imported.Questions.Length}");
            return set;
        }, cancel);
    }

    private static async Task<Guid> UpdateOrAdd(TeamContext work, ImportedSet imported)
    {
        if (imported.Set is { } set)
        {
            var outcome = await QuestionSets.Update(work, set, imported.Title, imported.Draft);
            if (outcome == TeamOutcome.Succeeded)
            {
                return set;
            }
        }

        return await QuestionSets.Add(work, imported.Title, imported.Draft);
    }

    private async Task<bool> IsUnchanged(TeamContext work, Guid? set, ReplacedContent expected)
    {
        var stored = await work.QuerySets().SingleOrDefaultAsync(row => row.Id == set);
        var draft = stored is null ? null : new SetDraft(stored.Title, QuestionSets.ParseDraft(stored));
        var keys = expected.Sources.Keys.Select(question => OwnQuestions.ParseKey(question)!.Value).ToList();
        var rows = await TeamItems.QueryRows(work).Where(row => keys.Contains(row.Id)).ToListAsync();
        var sources = rows.Select(row => row.IncompleteSource ?? own.ToQuestion(row)?.Source ?? "");
        return SetMerge.AreEqual(draft, expected.Draft)
            && sources.ToHashSet(StringComparer.Ordinal).SetEquals(expected.Sources.Values);
    }
}

/// <summary>A question set that comes from files.</summary>
/// <param name="Set">The set whose draft it replaces; a team without such a set gets a new one.</param>
/// <param name="Questions">The team's own questions that come with it, each once.</param>
public sealed record ImportedSet(Guid? Set, string Title, SetDefinition Draft, ImmutableArray<Question> Questions)
{
    /// <summary>What the member has agreed to replace. If that has changed since, nothing is saved.</summary>
    public ReplacedContent? Replaces { get; init; }
}

/// <summary>What a team has stored of an imported set.</summary>
/// <param name="Draft">The set's draft, or null if the import adds a set.</param>
/// <param name="Sources">The latest text of each question that the team already has, by its ID.</param>
public sealed record ReplacedContent(SetDraft? Draft, ImmutableDictionary<string, string> Sources);
