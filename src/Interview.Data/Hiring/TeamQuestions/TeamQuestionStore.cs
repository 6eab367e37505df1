using Interview.Data.Code;
using Interview.Data.Model;
using Interview.Data.Questions;
using Interview.Data.Sessions;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.TeamQuestions;

/// <summary>
/// Manages teams' custom questions. <see cref="OwnQuestions"/> generates their IDs and parses their source.
/// </summary>
public sealed class TeamQuestionStore(
    TeamAuthorizer authorizer, OwnQuestions own, ExerciseProofs proofs, QuestionRevisions revisions)
{
    /// <summary>The maximum length of a comment, in characters.</summary>
    public const int MaxCommentLength = 4000;

    /// <summary>Lists a team's custom questions, oldest first.</summary>
    public Task<IReadOnlyList<TeamQuestion>?> ListForTeam(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<TeamQuestion>>(user, teamId, TeamRight.Read, async context =>
        {
            var rows = await QueryRows(context).OrderBy(row => row.Id).ToListAsync(cancel);
            return [.. rows.Select(ToTeamQuestion).OfType<TeamQuestion>()];
        }, cancel);

    /// <summary>Returns a team's question with its history, or null if not found.</summary>
    public Task<TeamQuestion?> Find(Guid user, Guid teamId, string id, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async context =>
        {
            var key = OwnQuestions.ParseKey(id);
            var found = await QueryRows(context).SingleOrDefaultAsync(row => row.Id == key, cancel);
            if (found is null || ToTeamQuestion(found) is not { } teamQuestion)
            {
                return null;
            }

            return teamQuestion with { Events = [.. await TeamQuestionEvents.List(context, found.Id, cancel)] };
        }, cancel);

    /// <summary>Creates or updates a question. A coding exercise must pass the judge's validation.</summary>
    /// <param name="question">The question parsed by <see cref="OwnQuestions"/>.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public async Task<Result<Done>> Save(
        Guid user, Guid teamId, Question question, CancellationToken cancel = default)
    {
        if (!await proofs.AreValid(user, [question], cancel))
        {
            return await authorizer.Refuse(user, teamId, TeamRight.Curate, new TeamRefusal.InvalidExercise(), cancel);
        }

        return await authorizer.Write(
            user, teamId, TeamRight.Curate, context => SaveAndAudit(context, question), cancel);
    }

    /// <summary>Updates a question, unless it has changed since the member started editing.</summary>
    /// <param name="basis">The content hash of the text that the member began with.</param>
    /// <param name="question">The new text.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public async Task<Result<Done>> Replace(
        Guid user, Guid teamId, string basis, Question question, CancellationToken cancel = default)
    {
        if (!await proofs.AreValid(user, [question], cancel))
        {
            return await authorizer.Refuse(user, teamId, TeamRight.Curate, new TeamRefusal.InvalidExercise(), cancel);
        }

        return await authorizer.Write(user, teamId, TeamRight.Curate, async context =>
        {
            await context.Lock();
            var key = OwnQuestions.ParseKey(question.Id);
            var stored = QueryRows(context).Where(row => row.Id == key);
            if (!await stored.AnyAsync(row => row.ContentHash == basis))
            {
                return await stored.AnyAsync() ? new TeamRefusal.EditConflict() : new Refusal.NotFound();
            }

            return await SaveAndAudit(context, question);
        }, cancel);
    }

    /// <summary>
    /// Applies a workflow step to a question, or adds a comment. Authors can't approve their own text.
    /// </summary>
    /// <param name="id">The question's id.</param>
    /// <param name="contentHash">
    /// The hash of the version that the member saw. The call fails if there's a newer version.
    /// </param>
    /// <param name="step">Any but <see cref="ReviewStep.Written"/>.</param>
    /// <param name="comment">The comment. Required only for <see cref="ReviewStep.Commented"/>.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<Result<Done>> ApplyStep(
        Guid user,
        Guid teamId,
        string id,
        string contentHash,
        ReviewStep step,
        string comment,
        CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Review, async context =>
        {
            if (TeamQuestionWorkflow.FindCommentRefusal(step, comment) is { } refusal)
            {
                return refusal;
            }

            var key = OwnQuestions.ParseKey(id);
            var item = await QueryRows(context).SingleOrDefaultAsync(row => row.Id == key);
            if (item?.State is not { } state)
            {
                return new Refusal.NotFound();
            }

            if (item.ContentHash != contentHash)
            {
                return new TeamRefusal.EditConflict();
            }

            var next = await GetNextState(context, item, state, step);
            if (next is not TeamQuestionState nextState)
            {
                return next.Refusal!;
            }

            return await SaveStep(context, item, step, nextState, comment);
        }, cancel);

    /// <summary>Publishes all drafts and questions in review, unless the team requires approval.</summary>
    /// <returns>The number of questions published.</returns>
    public Task<Result<int>> PublishWaiting(Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Write<int>(user, teamId, TeamRight.Curate, async context =>
        {
            await context.Lock();
            var waiting = QueryRows(context)
                .Where(row => row.State == TeamQuestionState.Draft || row.State == TeamQuestionState.InReview);
            if (await RequiresApproval(context))
            {
                return new TeamRefusal.ApprovalRequired();
            }

            if (!await waiting.AnyAsync())
            {
                return 0;
            }

            var items = await waiting.ToListAsync();
            foreach (var item in items)
            {
                TeamQuestionEvents.AddUnsaved(context, item.Id, item.ContentHash, ReviewStep.Published, comment: "");
            }

            await ReviseSnapshots(context, items);
            var count = await waiting.ExecuteUpdateAsync(
                rows => rows.SetProperty(row => row.State, TeamQuestionState.Published));
            await context.WriteAuditEntry(TeamAction.PublishedWaitingItems, teamId, $"{count}");
            return count;
        }, cancel);

    /// <summary>
    /// Saves all of these questions, or none. They're drafts if the team requires approval, and otherwise published.
    /// </summary>
    internal async Task<Result<Done>> Save(
        TeamContext context, IReadOnlyCollection<Question> questions, string comment = "")
    {
        var byKey = questions.ToLookup(question => OwnQuestions.ParseKey(question.Id));
        if (byKey.Any(group => group.Key is null || group.Count() > 1))
        {
            return new TeamRefusal.InvalidQuestionId();
        }

        await context.Lock();
        var keys = byKey.Select(group => group.Key!.Value).ToList();
        var known = await QueryRows(context)
            .Where(row => keys.Contains(row.Id))
            .Select(row => new { row.Id, row.ContentHash, row.State })
            .ToDictionaryAsync(row => row.Id);
        var added = keys.Where(key => !known.ContainsKey(key)).ToList();
        if (await FindRefusal(context, keys, added) is { } refusal)
        {
            return refusal;
        }

        await TeamQuestionEvents.KeepTexts(context, [.. known.Keys]);
        var state = await RequiresApproval(context) ? TeamQuestionState.Draft : TeamQuestionState.Published;
        foreach (var key in keys)
        {
            var question = byKey[key].Single();
            var stored = known.GetValueOrDefault(key);
            var isWaiting = stored?.State is TeamQuestionState.Draft or TeamQuestionState.InReview;
            if (stored?.ContentHash != question.ContentHash || (isWaiting && state == TeamQuestionState.Published))
            {
                WriteRow(context, key, question, state, isNew: stored is null);
                TeamQuestionEvents.AddUnsaved(context, key, question.ContentHash, ReviewStep.Written, comment);
            }
        }

        await context.Db.SaveChangesAsync();
        if (state == TeamQuestionState.Published)
        {
            await revisions.Save(context, known.Keys.Select(key => byKey[key].Single()));
        }

        return new Done();
    }

    /// <summary>Calls <see cref="QuestionRevisions.Save"/> for the texts of rows that were just published.</summary>
    internal Task ReviseSnapshots(TeamContext context, IEnumerable<OwnQuestionRow> rows) =>
        revisions.Save(context, rows.Select(own.ToQuestion).OfType<Question>());

    /// <summary>Returns the team's questions that new versions of its sets can use.</summary>
    internal async Task<List<Question>> ListPublished(TeamContext context, CancellationToken cancel)
    {
        var rows = await QueryRows(context)
            .Where(row => row.State == TeamQuestionState.Published && row.IncompleteSource == null)
            .OrderBy(row => row.Id)
            .ToListAsync(cancel);
        return [.. rows.Select(own.ToQuestion).OfType<Question>()];
    }

    /// <summary>Returns the current text of one of the team's questions, unless it's retired.</summary>
    internal async Task<Question?> FindQuestion(TeamContext context, string id, CancellationToken cancel)
    {
        var key = OwnQuestions.ParseKey(id);
        var found = await QueryRows(context)
            .SingleOrDefaultAsync(row => row.Id == key && row.State != TeamQuestionState.Retired, cancel);
        return found is null ? null : own.ToQuestion(found);
    }

    /// <summary>Queries the team's questions. A viewer who is restricted to some assessments gets none.</summary>
    internal static IQueryable<OwnQuestionRow> QueryRows(TeamContext context) => context.Db.OwnQuestions.Where(
        row => context.VisibleAssessments == null && row.OwnerId == context.TeamId
            && row.OwnerKind == OwnerKind.Organization);

    internal static Task<bool> RequiresApproval(TeamContext context) =>
        context.Db.Teams.AnyAsync(row => row.Id == context.TeamId && !row.SkipsQuestionApproval);

    internal async Task<Result<Done>> SaveAndAudit(TeamContext context, Question question)
    {
        if (OwnQuestions.ParseKey(question.Id) is not { } key)
        {
            return new TeamRefusal.InvalidQuestionId();
        }

        var published = QueryRows(context).Where(
            row =>
                row.Id == key && row.ContentHash == question.ContentHash && row.State == TeamQuestionState.Published);
        var wasPublished = await published.AnyAsync();
        var result = await Save(context, [question]);
        if (!wasPublished && await published.AnyAsync())
        {
            await context.WriteAuditEntry(TeamAction.PublishedItem, key, question.Title);
        }

        return result;
    }

    private static async Task<Refusal?> FindRefusal(TeamContext context, List<Guid> keys, List<Guid> added)
    {
        // An ID that belongs to another owner must look like any other missing question.
        if (added.Count > 0 && await context.Db.OwnQuestions.AnyAsync(row => added.Contains(row.Id)))
        {
            return new Refusal.NotFound();
        }

        if (added.Count > 0 && await QueryRows(context).CountAsync() + added.Count > OwnQuestions.MaxQuestions)
        {
            return new TeamRefusal.TooManyQuestions(OwnQuestions.MaxQuestions);
        }

        var isIncomplete = await QueryRows(context)
            .AnyAsync(row => keys.Contains(row.Id) && row.IncompleteSource != null);
        return isIncomplete ? new TeamRefusal.QuestionIncomplete() : null;
    }

    private static async Task<Result<TeamQuestionState>> GetNextState(
        TeamContext context, OwnQuestionRow row, TeamQuestionState state, ReviewStep step)
    {
        var requiresApproval = await RequiresApproval(context);
        if (requiresApproval && step == ReviewStep.Published && await IsAuthor(context, row))
        {
            return new TeamRefusal.SelfApproval();
        }

        var next = requiresApproval
            ? TeamQuestionWorkflow.GetNextState(state, step, context.Role)
            : TeamQuestionWorkflow.GetNextStateWithoutApproval(state, step, context.Role);
        return next is null ? new TeamRefusal.StepNotAllowed() : next.Value;
    }

    private static Task<bool> IsAuthor(TeamContext context, OwnQuestionRow row) =>
        context.Db.TeamQuestionEvents.AnyAsync(
        eventRow => eventRow.QuestionId == row.Id
            && eventRow.ContentHash == row.ContentHash
            && eventRow.Step == ReviewStep.Written
            && eventRow.By == context.User);

    private static void WriteRow(TeamContext context, Guid key, Question question, TeamQuestionState state, bool isNew)
    {
        var row = new OwnQuestionRow
        {
            Id = key,
            OwnerKind = OwnerKind.Organization,
            OwnerId = context.TeamId,
            Source = question.Source,
            ContentHash = question.ContentHash,
            ChangedAt = context.Now,
            State = state,
        };
        context.Db.Entry(row).State = isNew ? EntityState.Added : EntityState.Modified;
    }

    private async Task<Result<Done>> SaveStep(
        TeamContext context, OwnQuestionRow item, ReviewStep step, TeamQuestionState next, string comment)
    {
        if (step == ReviewStep.SentToReview && own.ToQuestion(item) is { } question)
        {
            await QuestionSnapshots.Save(context.Db, question);
        }

        // If another member applied a step concurrently, theirs wins.
        var updated = await QueryRows(context)
            .Where(row => row.Id == item.Id && row.ContentHash == item.ContentHash && row.State == item.State)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.State, next));
        if (updated == 0)
        {
            return new TeamRefusal.EditConflict();
        }

        await TeamQuestionEvents.Add(context, item.Id, item.ContentHash, step, comment);
        if (step == ReviewStep.Published)
        {
            await ReviseSnapshots(context, [item]);
        }

        if (step is ReviewStep.Published or ReviewStep.Retired)
        {
            var action = step == ReviewStep.Published ? TeamAction.PublishedItem : TeamAction.RetiredItem;
            await context.WriteAuditEntry(action, item.Id, ToTeamQuestion(item)?.Question.Title ?? "");
        }

        return new Done();
    }

    private TeamQuestion? ToTeamQuestion(OwnQuestionRow row)
    {
        var question = own.ToQuestion(row);
        if (question is null || row.State is null)
        {
            return null;
        }

        return new TeamQuestion(question, row.State.Value, row.ChangedAt) { IncompleteSource = row.IncompleteSource };
    }
}
