using System.Collections.Immutable;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Sets;

/// <summary>Saves question sets that come from templates and files.</summary>
public sealed class SetImports(TeamAuthorizer authorizer)
{
    /// <summary>Adds a set that has no new questions.</summary>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    /// <returns>The ID of the set.</returns>
    public Task<Result<Guid>> Save(Guid user, Guid teamId, SetDraft imported, CancellationToken cancel = default) =>
        authorizer.Write<Guid>(user, teamId, TeamRight.Curate, async context =>
        {
            var set = new ImportedSet(imported);
            return await FindRefusal(context, set) is { } refusal
                ? refusal
                : (await Save(context, set, questionCount: 0)).Id;
        }, cancel);

    internal static async Task<Refusal?> FindRefusal(TeamContext context, ImportedSet set)
    {
        if (!QuestionSets.IsValidTitle(set.Draft.Title))
        {
            return new TeamRefusal.InvalidTitle(QuestionSets.MaxTitleLength);
        }

        var isCurrent = set.Replaces is not { } old || Has(await Find(context, old.Id), old.Title, old.Draft);
        return isCurrent ? null : new TeamRefusal.EditConflict();
    }

    internal static async Task<SavedSet> Save(TeamContext context, ImportedSet set, int questionCount)
    {
        var (title, definition) = set.Draft;
        var id = set.Replaces?.Id ?? await QuestionSets.Add(context, title, definition);
        if (set.Replaces is not null && !Has(await Find(context, id), title, definition))
        {
            await QuestionSets.Update(context, id, title, definition);
        }

        await context.WriteAuditEntry(TeamAction.ImportedSet, id, $"{questionCount}");
        return new SavedSet(id, set);
    }

    /// <summary>
    /// Whether a set is as its import left it, and an added one hasn't been used or sent for approval.
    /// </summary>
    internal static async Task<bool> CanUndo(TeamContext context, SavedSet saved)
    {
        var row = await Find(context, saved.Id);
        var isInUse = row is { IsInReview: true }
            || await context.Db.SetVersions.AnyAsync(version => version.SetId == saved.Id);
        return Has(row, saved.Set.Draft.Title, saved.Set.Draft.Definition)
            && (saved.Set.Replaces is not null || !isInUse);
    }

    internal static Task Undo(TeamContext context, SavedSet saved) => saved.Set.Replaces is { } old
        ? QuestionSets.Update(context, saved.Id, old.Title, old.Draft)
        : QuestionSets.QuerySet(context, saved.Id).ExecuteDeleteAsync();

    private static Task<QuestionSetRow?> Find(TeamContext context, Guid set) =>
        QuestionSets.QuerySet(context, set).AsNoTracking().SingleOrDefaultAsync();

    private static bool Has(QuestionSetRow? row, string title, SetDefinition definition) =>
        row?.Title == title.Trim() && SetMerge.AreEqual(QuestionSets.ParseDraft(row), definition);
}

/// <summary>A question set that comes with an import's questions.</summary>
public sealed record ImportedSet(SetDraft Draft)
{
    /// <summary>The set that it replaces, as the member saw it. If that has changed since, nothing is saved.</summary>
    public SetOverview? Replaces { get; init; }

    /// <summary>Gives its questions other IDs, and leaves out those that get null.</summary>
    public ImportedSet MapQuestions(Func<string, string?> getId)
    {
        var sections = Draft.Definition.Sections
            .Select(section => section with { Parts = [.. section.Parts.Select(MapPart).OfType<SetPart>()] });
        var groups = Draft.Definition.Apart.Select(group => group.Select(getId).OfType<string>().ToImmutableArray());
        var definition = new SetDefinition([.. sections], [.. groups.Where(group => group.Length > 1)]);
        return this with { Draft = Draft with { Definition = definition } };

        SetPart? MapPart(SetPart part)
        {
            if (part is not FixedPart row)
            {
                return part;
            }

            return getId(row.Question) is { } id ? row with { Question = id } : null;
        }
    }
}

internal sealed record SavedSet(Guid Id, ImportedSet Set);
