using Interview.Data.Code;
using Interview.Data.Model;
using Interview.Data.Questions;
using Interview.Data.Sessions;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Items;

/// <summary>
/// Manages organizations' custom questions. <see cref="OwnQuestions"/> generates their IDs and parses their source.
/// </summary>
public sealed class TeamItems
{
    /// <summary>The maximum length of a comment, in characters.</summary>
    public const int MaxCommentLength = 4000;

    private readonly TeamAuthorizer _authorizer;
    private readonly OwnQuestions _own;
    private readonly ExerciseProofs _proofs;

    internal TeamItems(TeamAuthorizer authorizer, OwnQuestions own, ExerciseProofs proofs)
    {
        (_authorizer, _own, _proofs) = (authorizer, own, proofs);
    }

    /// <summary>Lists an organization's custom questions, oldest first.</summary>
    public Task<IReadOnlyList<TeamItem>?> ListForTeam(
        Guid user, Guid organization, CancellationToken cancel = default) =>
        _authorizer.Read<IReadOnlyList<TeamItem>>(user, organization, TeamRight.Read, async work =>
        {
            var rows = await QueryRows(work).OrderBy(row => row.Id).ToListAsync(cancel);
            return [.. rows.Select(ToItem).OfType<TeamItem>()];
        }, cancel);

    /// <summary>Returns an organization's question with its history, or null if not found.</summary>
    public Task<TeamItem?> Find(Guid user, Guid organization, string id, CancellationToken cancel = default) =>
        _authorizer.Read(user, organization, TeamRight.Read, async work =>
        {
            var key = OwnQuestions.ParseKey(id);
            if (await QueryRows(work).SingleOrDefaultAsync(row => row.Id == key, cancel) is not { } row
                || ToItem(row) is not { } item)
            {
                return null;
            }

            return item with { Events = [.. await ItemEvents.List(work, row.Id, cancel)] };
        }, cancel);

    /// <summary>Returns the source of a question version that was sent for review, or null if not found.</summary>
    public Task<string?> FindSource(
        Guid user, Guid organization, string id, string contentHash, CancellationToken cancel = default) =>
        _authorizer.Read(user, organization, TeamRight.Read, async work =>
        {
            var key = OwnQuestions.ParseKey(id);
            return await QueryRows(work).AnyAsync(row => row.Id == key, cancel)
                ? await work.Db.Contents
                    .Where(content => content.Hash == contentHash && content.QuestionId == id)
                    .Select(content => content.Source)
                    .SingleOrDefaultAsync(cancel)
                : null;
        }, cancel);

    /// <summary>Creates or updates a question. A coding exercise must pass the judge's validation.</summary>
    /// <param name="question">The question parsed by <see cref="OwnQuestions"/>.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public async Task<bool> Save(Guid user, Guid organization, Question question, CancellationToken cancel = default) =>
        await _proofs.AreValid(user, [question], cancel)
        && await _authorizer.Write(user, organization, TeamRight.Curate, work => SaveAndAudit(work, question), cancel);

    /// <summary>Updates a question, unless it has changed since the member started editing.</summary>
    /// <param name="basis">The content hash of the text that the member began with.</param>
    /// <param name="question">The new text.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public async Task<bool> Replace(
        Guid user, Guid organization, string basis, Question question, CancellationToken cancel = default) =>
        await _proofs.AreValid(user, [question], cancel)
        && await _authorizer.Write(user, organization, TeamRight.Curate, async work =>
        {
            await work.Lock();
            var key = OwnQuestions.ParseKey(question.Id);
            return await QueryRows(work).AnyAsync(row => row.Id == key && row.ContentHash == basis)
                && await SaveAndAudit(work, question);
        }, cancel);

    /// <summary>
    /// Applies a workflow step to a question, or adds a comment. Authors can't approve their own text.
    /// </summary>
    /// <param name="id">The question's id.</param>
    /// <param name="contentHash">
    /// The hash of the version that the member saw. The call fails if there's a newer version.
    /// </param>
    /// <param name="step">Any but <see cref="ItemStep.Written"/>.</param>
    /// <param name="comment">The comment. Required only for <see cref="ItemStep.Commented"/>.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<bool> ApplyStep(
        Guid user,
        Guid organization,
        string id,
        string contentHash,
        ItemStep step,
        string comment,
        CancellationToken cancel = default) =>
        _authorizer.Write(user, organization, TeamRight.Review, async work =>
        {
            var key = OwnQuestions.ParseKey(id);
            if (comment.Length > MaxCommentLength
                || (step == ItemStep.Commented && string.IsNullOrWhiteSpace(comment))
                || await QueryRows(work).SingleOrDefaultAsync(row => row.Id == key && row.ContentHash == contentHash)
                    is not { State: { } state } row
                || await GetNextState(work, row, state, step) is not { } next)
            {
                return false;
            }

            if (step == ItemStep.SentToReview && _own.ToQuestion(row) is { } question)
            {
                await QuestionSnapshots.Save(work.Db, question);
            }

            // If another member applied a step concurrently, theirs wins.
            return await QueryRows(work)
                .Where(it => it.Id == row.Id && it.ContentHash == contentHash && it.State == state)
                .ExecuteUpdateAsync(rows => rows.SetProperty(it => it.State, next)) == 1
                && await RecordStep(work, row, step, comment);
        }, cancel);

    /// <summary>Publishes all drafts and questions in review, unless the team requires approval.</summary>
    /// <returns>The number of questions published.</returns>
    public Task<int?> PublishWaiting(Guid user, Guid organization, CancellationToken cancel = default) =>
        _authorizer.Write<int?>(user, organization, TeamRight.Curate, async work =>
        {
            await work.Lock();
            var waiting = QueryRows(work).Where(row => row.State == ItemState.Draft || row.State == ItemState.InReview);
            if (await RequiresApproval(work) || !await waiting.AnyAsync())
            {
                return 0;
            }

            foreach (var item in await waiting.Select(row => new { row.Id, row.ContentHash }).ToListAsync())
            {
                ItemEvents.AddUnsaved(work, item.Id, item.ContentHash, ItemStep.Published, "");
            }

            var count = await waiting.ExecuteUpdateAsync(
                rows => rows.SetProperty(row => row.State, ItemState.Published));
            await work.WriteAuditEntry(TeamAct.PublishedWaitingItems, organization, $"{count}");
            return count;
        }, cancel);

    /// <summary>
    /// Saves all of these questions, or none. They're drafts if the team requires approval, and otherwise published.
    /// </summary>
    internal static async Task<bool> Save(TeamContext work, IReadOnlyCollection<Question> questions)
    {
        var texts = questions.ToLookup(question => OwnQuestions.ParseKey(question.Id));
        if (texts.Any(same => same.Key is null || same.Count() > 1))
        {
            return false;
        }

        await work.Lock();
        var keys = texts.Select(text => text.Key!.Value).ToList();
        var known = await QueryRows(work)
            .Where(row => keys.Contains(row.Id))
            .Select(row => new { row.Id, row.ContentHash, row.State })
            .ToDictionaryAsync(row => row.Id);
        var added = keys.Where(key => !known.ContainsKey(key)).ToList();
        if (added.Count > 0 && (await work.Db.OwnQuestions.AnyAsync(row => added.Contains(row.Id))
            || await QueryRows(work).CountAsync() + added.Count > OwnQuestions.MaxQuestions))
        {
            return false;
        }

        var state = await RequiresApproval(work) ? ItemState.Draft : ItemState.Published;
        foreach (var key in keys)
        {
            var question = texts[key].Single();
            var stored = known.GetValueOrDefault(key);
            var isWaiting = stored?.State is ItemState.Draft or ItemState.InReview;
            if (stored?.ContentHash != question.ContentHash || (isWaiting && state == ItemState.Published))
            {
                WriteRow(work, key, question, state, isNew: stored is null);
            }
        }

        await work.Db.SaveChangesAsync();
        return true;
    }

    /// <summary>Returns the organization's questions that new versions of its sets can use.</summary>
    internal async Task<List<Question>> ListPublished(TeamContext work, CancellationToken cancel)
    {
        var rows = await QueryRows(work)
            .Where(row => row.State == ItemState.Published).OrderBy(row => row.Id).ToListAsync(cancel);
        return [.. rows.Select(_own.ToQuestion).OfType<Question>()];
    }

    /// <summary>Returns the current text of one of the organization's questions, unless it's retired.</summary>
    internal async Task<Question?> FindQuestion(TeamContext work, string id, CancellationToken cancel)
    {
        var key = OwnQuestions.ParseKey(id);
        var found = await QueryRows(work)
            .SingleOrDefaultAsync(row => row.Id == key && row.State != ItemState.Retired, cancel);
        return found is null ? null : _own.ToQuestion(found);
    }

    private static IQueryable<OwnQuestionRow> QueryRows(TeamContext work) => work.Db.OwnQuestions.Where(
        row => work.VisibleAssessments == null && row.OwnerId == work.Organization
            && row.OwnerKind == OwnerKind.Organization);

    private static Task<bool> RequiresApproval(TeamContext work) =>
        work.Db.Organizations.AnyAsync(row => row.Id == work.Organization && !row.SkipsQuestionApproval);

    private static async Task<bool> SaveAndAudit(TeamContext work, Question question)
    {
        if (OwnQuestions.ParseKey(question.Id) is not { } key)
        {
            return false;
        }

        var published = QueryRows(work).Where(
            row => row.Id == key && row.ContentHash == question.ContentHash && row.State == ItemState.Published);
        var wasPublished = await published.AnyAsync();
        var isSaved = await Save(work, [question]);
        if (!wasPublished && await published.AnyAsync())
        {
            await work.WriteAuditEntry(TeamAct.PublishedItem, key, question.Title);
        }

        return isSaved;
    }

    private static async Task<ItemState?> GetNextState(
        TeamContext work, OwnQuestionRow row, ItemState state, ItemStep step)
    {
        if (!await RequiresApproval(work))
        {
            return ItemWorkflow.GetNextStateWithoutApproval(state, step, work.Role);
        }

        var isSelfApproval = step == ItemStep.Published && await IsAuthor(work, row);
        return isSelfApproval ? null : ItemWorkflow.GetNextState(state, step, work.Role);
    }

    private static Task<bool> IsAuthor(TeamContext work, OwnQuestionRow row) => work.Db.ItemEvents.AnyAsync(
        eventRow => eventRow.ItemId == row.Id
            && eventRow.ContentHash == row.ContentHash
            && eventRow.Step == ItemStep.Written
            && eventRow.By == work.User);

    private static void WriteRow(TeamContext work, Guid key, Question question, ItemState state, bool isNew)
    {
        work.Db.Entry(new OwnQuestionRow
        {
            Id = key,
            OwnerKind = OwnerKind.Organization,
            OwnerId = work.Organization,
            Source = question.Source,
            ContentHash = question.ContentHash,
            ChangedAt = work.Now,
            State = state,
        }).State = isNew ? EntityState.Added : EntityState.Modified;
        ItemEvents.AddUnsaved(work, key, question.ContentHash, ItemStep.Written, "");
    }

    private async Task<bool> RecordStep(TeamContext work, OwnQuestionRow row, ItemStep step, string comment)
    {
        await ItemEvents.Add(work, row.Id, row.ContentHash, step, comment);
        var title = ToItem(row)?.Question.Title ?? "";
        return step switch
        {
            ItemStep.Published => await work.WriteAuditEntry(TeamAct.PublishedItem, row.Id, title),
            ItemStep.Retired => await work.WriteAuditEntry(TeamAct.RetiredItem, row.Id, title),
            _ => true,
        };
    }

    private TeamItem? ToItem(OwnQuestionRow row) =>
        _own.ToQuestion(row) is { } question && row.State is { } state
            ? new TeamItem(question, state, row.ChangedAt)
            : null;
}
