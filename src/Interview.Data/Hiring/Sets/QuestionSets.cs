using System.Text.Json;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Sets;

/// <summary>Manages teams' question sets: editable drafts and immutable published versions.</summary>
public sealed class QuestionSets(
    TeamAuthorizer authorizer,
    TeamQuestionStore questionStore,
    IQuestionSource bank,
    ReservedQuestionPolicy reservedPolicy)
{
    /// <summary>The maximum length of a title, in characters.</summary>
    public const int MaxTitleLength = 200;


    /// <summary>Lists a team's question sets, newest first.</summary>
    public Task<IReadOnlyList<SetSummary>?> ListForTeam(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<SetSummary>>(user, teamId, TeamRight.Read, async context =>
            await SelectSummaries(context.Db, context.QuerySets().OrderByDescending(row => row.Id))
                .ToListAsync(cancel), cancel);

    /// <summary>Returns a page of a team's question sets, oldest first.</summary>
    /// <param name="after">The ID of the last set on the previous page, or an empty ID for the first page.</param>
    /// <param name="size">The maximum number of results.</param>
    public Task<IReadOnlyList<SetSummary>?> ListPage(
        Guid user, Guid teamId, Guid after, int size, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<SetSummary>>(user, teamId, TeamRight.Read, async context =>
            await SelectSummaries(
                context.Db, context.QuerySets().Where(row => row.Id > after).OrderBy(row => row.Id).Take(size))
                .ToListAsync(cancel), cancel);

    /// <summary>Returns a question set with its draft and versions, or null if not found.</summary>
    public Task<QuestionSet?> Find(Guid user, Guid teamId, Guid set, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async context =>
        {
            if (await QuerySet(context, set).SingleOrDefaultAsync(cancel) is not { } row)
            {
                return null;
            }

            var versions = await context.Db.SetVersions
                .Where(version => version.SetId == set)
                .OrderBy(version => version.Number)
                .Select(version => new SetVersion(version.Number, version.PublishedAt))
                .ToListAsync(cancel);
            return new QuestionSet(row.Id, row.Title, ParseDraft(row), row.ChangedAt, [.. versions])
            {
                IsArchived = row.IsArchived,
            };
        }, cancel);

    /// <summary>Creates an empty question set.</summary>
    public Task<Result<Guid>> Create(
        Guid user, Guid teamId, string title, CancellationToken cancel = default) =>
        authorizer.Write<Guid>(user, teamId, TeamRight.Curate, async context =>
        {
            if (!IsValidTitle(title))
            {
                return new TeamRefusal.InvalidTitle(MaxTitleLength);
            }

            return await Add(context, title, SetDefinition.Empty);
        }, cancel);

    /// <summary>
    /// Merges an editor's changes with any made since their base draft, and saves unless they conflict.
    /// </summary>
    public Task<Result<SetSaveResult>> Merge(
        Guid user, Guid teamId, Guid set, SetDraft basis, SetDraft changed, CancellationToken cancel = default) =>
        authorizer.Write<SetSaveResult>(user, teamId, TeamRight.Curate, async context =>
        {
            await context.Lock();
            if (!IsValidTitle(changed.Title))
            {
                return new TeamRefusal.InvalidTitle(MaxTitleLength);
            }

            if (await QuerySet(context, set).SingleOrDefaultAsync() is not { } row)
            {
                return new Refusal.NotFound();
            }

            // The editor shows an empty set with one section, which isn't stored until it's first changed.
            var definition = ParseDraft(row);
            var stored = new SetDraft(row.Title, definition.Sections.IsEmpty ? basis.Definition : definition);
            var merge = SetMerge.Compute(basis, changed with { Title = changed.Title.Trim() }, stored);
            if (merge.HasConflict)
            {
                return new SetSaveResult(stored, merge.Draft);
            }

            await Update(context, set, merge.Draft.Title, merge.Draft.Definition);
            return new SetSaveResult(merge.Draft, Refused: null);
        }, cancel);

    /// <summary>Validates a set's draft, and returns its question counts and errors.</summary>
    public Task<SetCheck?> Check(Guid user, Guid teamId, Guid set, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async context =>
            (await BuildSnapshot(context, set, cancel))?.Check(version: null), cancel);

    /// <summary>Draws a sample of one candidate's questions from the draft, or returns null if it has errors.</summary>
    public Task<IReadOnlyList<QuizSection>?> Draw(
        Guid user, Guid teamId, Guid set, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<QuizSection>?>(user, teamId, TeamRight.Read, async context =>
        {
            var draft = await BuildSnapshot(context, set, cancel);
            return draft is { Faults.IsEmpty: true } ? draft.Draw(SetSampler.GenerateSeed()) : null;
        }, cancel);

    /// <summary>
    /// Publishes the draft as the next version, unless it has errors. If the team requires approval, requests
    /// it instead, and the result has neither errors nor a version.
    /// </summary>
    public async Task<SetCheck?> Publish(Guid user, Guid teamId, Guid set, CancellationToken cancel = default)
    {
        await PreloadQuestions(user, teamId, cancel);
        return await authorizer.WriteOrNull(user, teamId, TeamRight.Curate, async context =>
        {
            if (!await SetReviews.AreRequired(context))
            {
                return await Publish(context, set);
            }

            var check = (await BuildSnapshot(context, set, CancellationToken.None))?.Check(version: null);
            if (check is { Faults.IsEmpty: true })
            {
                await SetReviews.RequestApproval(context, set);
            }

            return check;
        }, cancel);
    }

    /// <summary>Returns the contents of a set's published version, or null if not found.</summary>
    public Task<SetSnapshot?> GetVersion(
        Guid user, Guid teamId, Guid set, int number, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, context => FindVersion(context, set, number, cancel), cancel);

    /// <summary>Lists the differences between a published version and a later version or the draft.</summary>
    /// <param name="from">The number of the earlier version.</param>
    /// <param name="to">The number of the later version; null for the draft.</param>
    public Task<IReadOnlyList<SetChange>?> Compare(
        Guid user, Guid teamId, Guid set, int from, int? to, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<SetChange>?>(user, teamId, TeamRight.Read, async context =>
        {
            var before = await FindVersion(context, set, from, cancel);
            var after = to is { } number
                ? await FindVersion(context, set, number, cancel)
                : (await BuildSnapshot(context, set, cancel))?.Set;
            return before is null || after is null ? null : SetChange.Between(before, after);
        }, cancel);

    /// <summary>Returns a published version of a team's set, or null.</summary>
    internal static async Task<SetSnapshot?> FindVersion(
        TeamContext context, Guid set, int number, CancellationToken cancel)
    {
        var visibleSet = QuerySet(context, set);
        var json = await context.Db.SetVersions
            .Where(version => version.SetId == set && version.Number == number && visibleSet.Any())
            .Select(version => version.Frozen)
            .SingleOrDefaultAsync(cancel);
        return json is null ? null : SetSnapshot.Deserialize(json);
    }

    /// <summary>Determines whether the title is valid for a set.</summary>
    internal static bool IsValidTitle(string title) =>
        !string.IsNullOrWhiteSpace(title) && title.Length <= MaxTitleLength;

    /// <summary>Adds a set whose title is already validated, and returns its ID.</summary>
    internal static async Task<Guid> Add(TeamContext context, string title, SetDefinition draft)
    {
        var id = Guid.CreateVersion7(context.Now);
        context.Db.QuestionSets.Add(new QuestionSetRow
        {
            Id = id,
            TeamId = context.TeamId,
            Title = title.Trim(),
            Draft = JsonSerializer.Serialize(draft),
            ChangedAt = context.Now,
            ChangedBy = context.User,
        });
        await context.Db.SaveChangesAsync();
        return id;
    }

    /// <summary>Saves a validated title and a new draft.</summary>
    internal static async Task<Result<Done>> Update(TeamContext context, Guid set, string title, SetDefinition draft)
    {
        var name = title.Trim();
        var json = JsonSerializer.Serialize(draft);
        var updated = await QuerySet(context, set).ExecuteUpdateAsync(rows => rows
            .SetProperty(row => row.Title, name)
            .SetProperty(row => row.Draft, json)
            .SetProperty(row => row.ChangedAt, context.Now)
            .SetProperty(row => row.ChangedBy, context.User)
            .SetProperty(row => row.IsInReview, false));
        return updated == 1 ? new Done() : new Refusal.NotFound();
    }

    /// <summary>Parses and caches the team's questions, which is too slow for the transaction that publishes.</summary>
    internal Task PreloadQuestions(Guid user, Guid teamId, CancellationToken cancel) =>
        authorizer.Read(
            user, teamId, TeamRight.Review, context => questionStore.ListPublished(context, cancel), cancel);

    /// <summary>Publishes the draft as the next version, unless it has errors.</summary>
    internal async Task<SetCheck?> Publish(TeamContext context, Guid set)
    {
        var draft = await BuildSnapshot(context, set, CancellationToken.None);
        if (draft is null or { Faults.IsEmpty: false })
        {
            return draft?.Check(version: null);
        }

        await QuestionSnapshots.SaveAll(context.Db, [.. draft.Questions]);
        var number = await AddVersion(context, set, draft.Set);
        await context.WriteAuditEntry(TeamAction.PublishedSet, set, $"{number}");
        return draft.Check(number);
    }

    /// <summary>Saves the next version, whose questions already have snapshots, and returns its number.</summary>
    internal static async Task<int> AddVersion(TeamContext context, Guid set, SetSnapshot snapshot)
    {
        var last = await context.Db.SetVersions
            .Where(version => version.SetId == set).MaxAsync(version => (int?)version.Number);
        var number = (last ?? 0) + 1;
        context.Db.SetVersions.Add(new SetVersionRow
        {
            SetId = set,
            Number = number,
            Frozen = snapshot.Serialize(),
            PublishedAt = context.Now,
        });
        await QuerySet(context, set).ExecuteUpdateAsync(rows => rows.SetProperty(row => row.IsInReview, false));
        await context.Db.SaveChangesAsync();
        return number;
    }

    /// <summary>Creates and publishes a set of bank questions. A refusal adds nothing.</summary>
    internal async Task<Result<Guid>> PublishNew(TeamContext context, SetDraft draft)
    {
        if (!IsValidTitle(draft.Title))
        {
            return new TeamRefusal.InvalidTitle(MaxTitleLength);
        }

        if (await SetReviews.AreRequired(context))
        {
            return new TeamRefusal.ApprovalRequired();
        }

        var stages = bank.MockQuestions.Where(draft.Definition.HasFixedQuestion);
        var reserved = await reservedPolicy.ListAllowed(context, bank, CancellationToken.None);
        var builder = SnapshotBuilder.Build(draft.Definition, [.. stages, .. bank.QuestionsWithRetired, .. reserved]);
        if (!builder.Faults.IsEmpty)
        {
            return new TeamRefusal.SetHasErrors();
        }

        var set = await Add(context, draft.Title, draft.Definition);
        await Publish(context, set);
        return set;
    }

    /// <summary>Returns the version that matches the draft, published now if necessary.</summary>
    internal async Task<Result<int>> EnsurePublished(TeamContext context, Guid set)
    {
        var draft = await BuildSnapshot(context, set, CancellationToken.None);
        if (draft is null)
        {
            return new Refusal.NotFound();
        }

        if (!draft.Faults.IsEmpty)
        {
            return new TeamRefusal.SetHasErrors();
        }

        var latest = await context.Db.SetVersions
            .Where(version => version.SetId == set).OrderByDescending(version => version.Number).FirstOrDefaultAsync();
        if (latest?.Frozen == draft.Set.Serialize())
        {
            return latest.Number;
        }

        if (await SetReviews.AreRequired(context))
        {
            return new TeamRefusal.ApprovalRequired();
        }

        var check = await Publish(context, set);
        return check?.Version is { } number ? number : new TeamRefusal.SetHasErrors();
    }

    /// <summary>Queries one of the team's sets.</summary>
    internal static IQueryable<QuestionSetRow> QuerySet(TeamContext context, Guid set) =>
        context.QuerySets().Where(row => row.Id == set);

    private static IQueryable<SetSummary> SelectSummaries(InterviewDb db, IQueryable<QuestionSetRow> rows) =>
        rows.Select(row => new SetSummary(
            row.Id,
            row.Title,
            row.ChangedAt,
            db.SetVersions.Where(version => version.SetId == row.Id).Max(version => (int?)version.Number),
            row.IsArchived));

    internal static SetDefinition ParseDraft(QuestionSetRow row) =>
        JsonSerializer.Deserialize<SetDefinition>(row.Draft)!;

    internal async Task<SnapshotBuilder?> BuildSnapshot(TeamContext context, Guid set, CancellationToken cancel)
    {
        if (await QuerySet(context, set).SingleOrDefaultAsync(cancel) is not { } row)
        {
            return null;
        }

        // A draw never takes a stage of a mock interview, which needs more time than other questions.
        var draft = ParseDraft(row);
        var stages = bank.MockQuestions.Where(draft.HasFixedQuestion);
        var reserved = await reservedPolicy.ListAllowed(context, bank, cancel);
        var own = await questionStore.ListPublished(context, cancel);
        return SnapshotBuilder.Build(draft, [.. own, .. stages, .. bank.QuestionsWithRetired, .. reserved]);
    }
}
