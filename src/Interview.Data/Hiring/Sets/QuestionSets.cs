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
        authorizer.Read<IReadOnlyList<SetSummary>>(user, teamId, TeamRight.Read, async work =>
            await SelectSummaries(work.Db, work.QuerySets().OrderByDescending(row => row.Id))
                .ToListAsync(cancel), cancel);

    /// <summary>Returns a page of a team's question sets, oldest first.</summary>
    /// <param name="after">The ID of the last set on the previous page, or an empty ID for the first page.</param>
    /// <param name="size">The maximum number of results.</param>
    public Task<IReadOnlyList<SetSummary>?> ListPage(
        Guid user, Guid teamId, Guid after, int size, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<SetSummary>>(user, teamId, TeamRight.Read, async work =>
            await SelectSummaries(
                work.Db, work.QuerySets().Where(row => row.Id > after).OrderBy(row => row.Id).Take(size))
                .ToListAsync(cancel), cancel);

    /// <summary>Returns a question set with its draft and versions, or null if not found.</summary>
    public Task<QuestionSet?> Find(Guid user, Guid teamId, Guid set, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async work =>
        {
            if (await QuerySet(work, set).SingleOrDefaultAsync(cancel) is not { } row)
            {
                return null;
            }

            var versions = await work.Db.SetVersions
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
    public Task<TeamResult<Guid>> Create(
        Guid user, Guid teamId, string title, CancellationToken cancel = default) =>
        authorizer.Write<TeamResult<Guid>>(user, teamId, TeamRight.Curate, async work =>
        {
            if (!IsValidTitle(title))
            {
                return TeamOutcome.InvalidTitle;
            }

            return await Add(work, title, SetDefinition.Empty);
        }, cancel);

    /// <summary>
    /// Merges an editor's changes with any made since their base draft, and saves unless they conflict.
    /// </summary>
    public Task<TeamResult<SetSaveResult>> Merge(
        Guid user, Guid teamId, Guid set, SetDraft basis, SetDraft changed, CancellationToken cancel = default) =>
        authorizer.Write<TeamResult<SetSaveResult>>(user, teamId, TeamRight.Curate, async work =>
        {
            await work.Lock();
            if (!IsValidTitle(changed.Title))
            {
                return TeamOutcome.InvalidTitle;
            }

            if (await QuerySet(work, set).SingleOrDefaultAsync() is not { } row)
            {
                return TeamOutcome.NotFound;
            }

            // The editor shows an empty set with one section, which isn't stored until it's first changed.
            var definition = ParseDraft(row);
            var stored = new SetDraft(row.Title, definition.Sections.IsEmpty ? basis.Definition : definition);
            var merge = SetMerge.Compute(basis, changed with { Title = changed.Title.Trim() }, stored);
            if (merge.HasConflict)
            {
                return new SetSaveResult(stored, merge.Draft);
            }

            await Update(work, set, merge.Draft.Title, merge.Draft.Definition);
            return new SetSaveResult(merge.Draft, Refused: null);
        }, cancel);

    /// <summary>Validates a set's draft, and returns its question counts and errors.</summary>
    public Task<SetCheck?> Check(Guid user, Guid teamId, Guid set, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async work =>
            (await BuildSnapshot(work, set, cancel))?.Check(version: null), cancel);

    /// <summary>Draws a sample of one candidate's questions from the draft, or returns null if it has errors.</summary>
    public Task<IReadOnlyList<QuizSection>?> Draw(
        Guid user, Guid teamId, Guid set, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<QuizSection>?>(user, teamId, TeamRight.Read, async work =>
        {
            var draft = await BuildSnapshot(work, set, cancel);
            return draft is { Faults.IsEmpty: true } ? draft.Draw(SetSampler.GenerateSeed()) : null;
        }, cancel);

    /// <summary>
    /// Publishes the draft as the next version, unless it has errors. If the team requires approval, requests
    /// it instead, and the result has neither errors nor a version.
    /// </summary>
    public async Task<SetCheck?> Publish(Guid user, Guid teamId, Guid set, CancellationToken cancel = default)
    {
        await PreloadQuestions(user, teamId, cancel);
        return await authorizer.Write(user, teamId, TeamRight.Curate, async work =>
        {
            if (!await SetReviews.AreRequired(work))
            {
                return await Publish(work, set);
            }

            var check = (await BuildSnapshot(work, set, CancellationToken.None))?.Check(version: null);
            if (check is { Faults.IsEmpty: true })
            {
                await SetReviews.RequestApproval(work, set);
            }

            return check;
        }, cancel);
    }

    /// <summary>Returns the contents of a set's published version, or null if not found.</summary>
    public Task<SetSnapshot?> GetVersion(
        Guid user, Guid teamId, Guid set, int number, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, work => FindVersion(work, set, number, cancel), cancel);

    /// <summary>Lists the differences between a published version and a later version or the draft.</summary>
    /// <param name="from">The number of the earlier version.</param>
    /// <param name="to">The number of the later version; null for the draft.</param>
    public Task<IReadOnlyList<SetChange>?> Compare(
        Guid user, Guid teamId, Guid set, int from, int? to, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<SetChange>?>(user, teamId, TeamRight.Read, async work =>
        {
            var before = await FindVersion(work, set, from, cancel);
            var after = to is { } number
                ? await FindVersion(work, set, number, cancel)
                : (await BuildSnapshot(work, set, cancel))?.Set;
            return before is null || after is null ? null : SetChange.Between(before, after);
        }, cancel);

    /// <summary>Returns a published version of a team's set, or null.</summary>
    internal static async Task<SetSnapshot?> FindVersion(
        TeamContext work, Guid set, int number, CancellationToken cancel)
    {
        var visibleSet = QuerySet(work, set);
        var json = await work.Db.SetVersions
            .Where(version => version.SetId == set && version.Number == number && visibleSet.Any())
            .Select(version => version.Frozen)
            .SingleOrDefaultAsync(cancel);
        return json is null ? null : SetSnapshot.Deserialize(json);
    }

    /// <summary>Determines whether the title is valid for a set.</summary>
    internal static bool IsValidTitle(string title) =>
        !string.IsNullOrWhiteSpace(title) && title.Length <= MaxTitleLength;

    /// <summary>Adds a set whose title is already validated, and returns its ID.</summary>
    internal static async Task<Guid> Add(TeamContext work, string title, SetDefinition draft)
    {
        var id = Guid.CreateVersion7(work.Now);
        work.Db.QuestionSets.Add(new QuestionSetRow
        {
            Id = id,
            TeamId = work.TeamId,
            Title = title.Trim(),
            Draft = JsonSerializer.Serialize(draft),
            ChangedAt = work.Now,
            ChangedBy = work.User,
        });
        await work.Db.SaveChangesAsync();
        return id;
    }

    /// <summary>Saves a validated title and a new draft.</summary>
    internal static async Task<TeamOutcome> Update(TeamContext work, Guid set, string title, SetDefinition draft)
    {
        var name = title.Trim();
        var json = JsonSerializer.Serialize(draft);
        var updated = await QuerySet(work, set).ExecuteUpdateAsync(rows => rows
            .SetProperty(row => row.Title, name)
            .SetProperty(row => row.Draft, json)
            .SetProperty(row => row.ChangedAt, work.Now)
            .SetProperty(row => row.ChangedBy, work.User)
            .SetProperty(row => row.IsInReview, false));
        return updated == 1 ? TeamOutcome.Succeeded : TeamOutcome.NotFound;
    }

    /// <summary>Parses and caches the team's questions, which is too slow for the transaction that publishes.</summary>
    internal Task PreloadQuestions(Guid user, Guid teamId, CancellationToken cancel) =>
        authorizer.Read(user, teamId, TeamRight.Review, work => questionStore.ListPublished(work, cancel), cancel);

    /// <summary>Publishes the draft as the next version, unless it has errors.</summary>
    internal async Task<SetCheck?> Publish(TeamContext work, Guid set)
    {
        var draft = await BuildSnapshot(work, set, CancellationToken.None);
        if (draft is null or { Faults.IsEmpty: false })
        {
            return draft?.Check(version: null);
        }

        await QuestionSnapshots.SaveAll(work.Db, [.. draft.Questions]);
        var number = await AddVersion(work, set, draft.Set);
        await work.WriteAuditEntry(TeamAction.PublishedSet, set, $"{number}");
        return draft.Check(number);
    }

    /// <summary>Saves the next version, whose questions already have snapshots, and returns its number.</summary>
    internal static async Task<int> AddVersion(TeamContext work, Guid set, SetSnapshot snapshot)
    {
        var last = await work.Db.SetVersions
            .Where(version => version.SetId == set).MaxAsync(version => (int?)version.Number);
        var number = (last ?? 0) + 1;
        work.Db.SetVersions.Add(new SetVersionRow
        {
            SetId = set,
            Number = number,
            Frozen = snapshot.Serialize(),
            PublishedAt = work.Now,
        });
        await QuerySet(work, set).ExecuteUpdateAsync(rows => rows.SetProperty(row => row.IsInReview, false));
        await work.Db.SaveChangesAsync();
        return number;
    }

    /// <summary>Creates and publishes a set of bank questions. A refusal adds nothing.</summary>
    internal async Task<TeamResult<Guid>> PublishNew(TeamContext work, SetDraft draft)
    {
        if (!IsValidTitle(draft.Title))
        {
            return TeamOutcome.InvalidTitle;
        }

        if (await SetReviews.AreRequired(work))
        {
            return TeamOutcome.ApprovalRequired;
        }

        var stages = bank.MockQuestions.Where(draft.Definition.HasFixedQuestion);
        var reserved = await reservedPolicy.ListAllowed(work, bank, CancellationToken.None);
        var builder = SnapshotBuilder.Build(draft.Definition, [.. stages, .. bank.QuestionsWithRetired, .. reserved]);
        if (!builder.Faults.IsEmpty)
        {
            return TeamOutcome.SetHasErrors;
        }

        var set = await Add(work, draft.Title, draft.Definition);
        await Publish(work, set);
        return set;
    }

    /// <summary>Returns the version that matches the draft, published now if necessary.</summary>
    internal async Task<TeamResult<int>> EnsurePublished(TeamContext work, Guid set)
    {
        var draft = await BuildSnapshot(work, set, CancellationToken.None);
        if (draft is null)
        {
            return TeamOutcome.NotFound;
        }

        if (!draft.Faults.IsEmpty)
        {
            return TeamOutcome.SetHasErrors;
        }

        var latest = await work.Db.SetVersions
            .Where(version => version.SetId == set).OrderByDescending(version => version.Number).FirstOrDefaultAsync();
        if (latest?.Frozen == draft.Set.Serialize())
        {
            return latest.Number;
        }

        if (await SetReviews.AreRequired(work))
        {
            return TeamOutcome.ApprovalRequired;
        }

        var check = await Publish(work, set);
        return check?.Version is { } number ? number : TeamOutcome.SetHasErrors;
    }

    /// <summary>Queries one of the team's sets.</summary>
    internal static IQueryable<QuestionSetRow> QuerySet(TeamContext work, Guid set) =>
        work.QuerySets().Where(row => row.Id == set);

    private static IQueryable<SetSummary> SelectSummaries(InterviewDb db, IQueryable<QuestionSetRow> rows) =>
        rows.Select(row => new SetSummary(
            row.Id,
            row.Title,
            row.ChangedAt,
            db.SetVersions.Where(version => version.SetId == row.Id).Max(version => (int?)version.Number),
            row.IsArchived));

    internal static SetDefinition ParseDraft(QuestionSetRow row) =>
        JsonSerializer.Deserialize<SetDefinition>(row.Draft)!;

    internal async Task<SnapshotBuilder?> BuildSnapshot(TeamContext work, Guid set, CancellationToken cancel)
    {
        if (await QuerySet(work, set).SingleOrDefaultAsync(cancel) is not { } row)
        {
            return null;
        }

        // A draw never takes a stage of a mock interview, which needs more time than other questions.
        var draft = ParseDraft(row);
        var stages = bank.MockQuestions.Where(draft.HasFixedQuestion);
        var reserved = await reservedPolicy.ListAllowed(work, bank, cancel);
        var own = await questionStore.ListPublished(work, cancel);
        return SnapshotBuilder.Build(draft, [.. own, .. stages, .. bank.QuestionsWithRetired, .. reserved]);
    }
}
