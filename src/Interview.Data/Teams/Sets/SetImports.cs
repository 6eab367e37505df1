using System.Collections.Immutable;
using Interview.Data.Code;
using Interview.Data.Teams.Items;
using Interview.Questions;

namespace Interview.Data.Teams.Sets;

/// <summary>Imports an organization's question sets from files.</summary>
public sealed class SetImports
{
    private readonly TeamAuthorizer _authorizer;
    private readonly ExerciseProofs _proofs;

    internal SetImports(TeamAuthorizer authorizer, ExerciseProofs proofs)
    {
        (_authorizer, _proofs) = (authorizer, proofs);
    }

    /// <summary>Saves a set's draft and its questions atomically. Returns null on failure.</summary>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    /// <returns>The id of the set.</returns>
    public async Task<Guid?> Save(
        Guid user, Guid organization, ImportedSet imported, CancellationToken cancel = default) =>
        !await _proofs.AreValid(user, imported.Questions, cancel) ? null
        : await _authorizer.Write(user, organization, TeamRight.Curate, async work =>
        {
            var (known, title, draft, questions) = imported;
            if (!QuestionSets.IsValidTitle(title) || !await TeamItems.Save(work, questions))
            {
                return (Guid?)null;
            }

            var set = known is { } id && await QuestionSets.Update(work, id, title, draft)
                ? id
                : await QuestionSets.Add(work, title, draft);
            await work.WriteAuditEntry(TeamAct.ImportedSet, set, $"{questions.Length}");
            return set;
        }, cancel);
}

/// <summary>A question set that comes from files.</summary>
/// <param name="Set">The set whose draft it replaces; an organization without such a set gets a new one.</param>
/// <param name="Questions">The organization's own questions that come with it, each once.</param>
public sealed record ImportedSet(Guid? Set, string Title, SetDefinition Draft, ImmutableArray<Question> Questions);
