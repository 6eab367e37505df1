using System.Text.Json;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Model;
using Interview.Data.Questions;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Sets.Updating;

/// <summary>Returns a set and its questions to what its invited candidates get.</summary>
public sealed class SetDiscards(
    TeamAuthorizer authorizer, PendingEditLoader loader, OwnQuestions own, TeamQuestionStore questionStore)
{
    /// <summary>Discards the pending edits, unless there are newer ones. A retired question stays retired.</summary>
    /// <param name="basis">The <see cref="PendingUpdate.Basis"/> that the member saw.</param>
    public Task<Result<DiscardedEdits>> Discard(
        Guid user, Guid teamId, Guid set, string basis, CancellationToken cancel = default) =>
        authorizer.Write<DiscardedEdits>(user, teamId, TeamRight.Curate, async context =>
        {
            var found = await LockAndLoad(context, set, basis);
            if (found is not PendingEdits pending)
            {
                return found.Refusal!;
            }

            // Questions whose edits weren't listed, such as a new explanation, keep them.
            var listed = pending.Edits.Select(edit => edit.QuestionId).OfType<string>();
            return await Restore(context, pending, listed);
        }, cancel);

    /// <summary>Moves the pending edits to a new set, which gets its own copies of the edited questions.</summary>
    public async Task<Result<Guid>> SaveAsNewSet(
        Guid user, Guid teamId, Guid set, string basis, CancellationToken cancel = default)
    {
        // Parsing the copies is too slow for the transaction.
        var seen = await authorizer.Read(
            user, teamId, TeamRight.Curate, context => loader.Load(context, set, cancel), cancel);
        if (seen is null || seen.Basis != basis)
        {
            return seen is null ? new Refusal.NotFound() : new TeamRefusal.EditConflict();
        }

        var copies = CopyEditedQuestions(seen);
        return await authorizer.Write<Guid>(user, teamId, TeamRight.Curate, async context =>
        {
            var found = await LockAndLoad(context, set, basis);
            if (found is not PendingEdits pending)
            {
                return found.Refusal!;
            }

            var saved = await questionStore.Save(context, copies.Values);
            if (saved is Refusal refusal)
            {
                return refusal;
            }

            var row = pending.Set;
            await Restore(context, pending, copies.Keys);
            var draft = copies.Aggregate(
                row.Draft, (json, copy) => json.Replace(copy.Key, copy.Value.Id, StringComparison.Ordinal));
            var title = QuestionSets.IsValidTitle($"{row.Title} (copy)") ? $"{row.Title} (copy)" : row.Title;
            return await QuestionSets.Add(context, title, JsonSerializer.Deserialize<SetDefinition>(draft)!);
        }, cancel);
    }

    /// <summary>Brings discarded edits back, unless the set or one of those questions was edited since.</summary>
    public Task<Result<Done>> Undo(
        Guid user, Guid teamId, DiscardedEdits discarded, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Curate, async context =>
        {
            await context.Lock();
            if (await QuestionSets.QuerySet(context, discarded.Set.Id).SingleOrDefaultAsync() is not { } set)
            {
                return new Refusal.NotFound();
            }

            var hashes = discarded.Questions.ConvertAll(question => question.RestoredHash);
            var unchanged = await TeamQuestionStore.QueryRows(context).CountAsync(row =>
                hashes.Contains(row.ContentHash) && row.IncompleteSource == null
                    && row.State == TeamQuestionState.Published);
            if (unchanged < hashes.Count || !SetMerge.AreEqual(QuestionSets.ParseDraft(set), discarded.Restored))
            {
                return new TeamRefusal.EditConflict();
            }

            foreach (var (edited, _) in discarded.Questions)
            {
                await SaveQuestion(context, edited, "Brought back a discarded edit.");
            }

            return await QuestionSets.Update(context, set.Id, set.Title, QuestionSets.ParseDraft(discarded.Set));
        }, cancel);

    private static async Task<DiscardedEdits> Restore(
        TeamContext context, PendingEdits pending, IEnumerable<string> ids)
    {
        var live = pending.Rows.Live;
        var discarded = new DiscardedEdits(pending.Set, live.Definition, []);
        foreach (var item in live.Items.IntersectBy(ids, item => item.Question, StringComparer.Ordinal))
        {
            var key = OwnQuestions.ParseKey(item.Question);
            var edited = await TeamQuestionStore.QueryRows(context).SingleOrDefaultAsync(row => row.Id == key);
            if (edited is null || edited.State == TeamQuestionState.Retired)
            {
                continue;
            }

            // The test already has this text, so it needs no second approval.
            var snapshot = await context.Db.Contents.SingleAsync(row => row.Hash == item.ContentHash);
            var source = snapshot.RevisedSource ?? snapshot.Source;
            var restored = edited with
            {
                Source = source,
                ContentHash = LinkKey.Hash(source),
                IncompleteSource = null,
                State = TeamQuestionState.Published,
            };
            await SaveQuestion(context, restored, "Discarded an edit.");
            discarded.Questions.Add((edited, restored.ContentHash));
        }

        await QuestionSets.Update(context, pending.Set.Id, pending.Set.Title, live.Definition);
        return discarded;
    }

    private static async Task SaveQuestion(TeamContext context, OwnQuestionRow row, string comment)
    {
        await TeamQuestionEvents.KeepTexts(context, [row.Id]);
        context.Db.Entry(row with { ChangedAt = context.Now }).State = EntityState.Modified;
        TeamQuestionEvents.AddUnsaved(context, row.Id, row.ContentHash, ReviewStep.Written, comment);
        await context.Db.SaveChangesAsync();
    }

    /// <summary>Copies the edited fixed questions, by original ID. Both sets share the pools of their draws.</summary>
    private Dictionary<string, Question> CopyEditedQuestions(PendingEdits pending)
    {
        var edited = pending.Questions
            .Where(edit => edit.Summary.Effect != EditEffect.None && edit.Summary.Part!.IsQuestion(edit.Before.Id))
            .Select(edit => edit.After);
        var copies = new Dictionary<string, Question>(StringComparer.Ordinal);
        foreach (var (question, id) in edited.Zip(own.NewIds()))
        {
            var source = question.Source.Replace(question.Id, id, StringComparison.Ordinal);
            if (own.Parse(id, source).Question is { } copy)
            {
                copies[question.Id] = copy;
            }
        }

        return copies;
    }

    private async Task<Result<PendingEdits>> LockAndLoad(TeamContext context, Guid set, string basis)
    {
        await context.Lock();
        if (await loader.Load(context, set, CancellationToken.None) is not { } pending)
        {
            return new Refusal.NotFound();
        }

        return pending.Basis == basis ? pending : new TeamRefusal.EditConflict();
    }
}
