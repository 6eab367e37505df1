using System.Collections.Immutable;
using Interview.Data.Bookmarks;
using Interview.Data.Learning;
using Interview.Practice.Learning;
using Interview.Web.Shared.Visitors;

namespace Interview.Web.Library.Bookmarks;

/// <summary>
/// The current visitor's progress on questions, guides, and scenarios, loaded at most once per request.
/// </summary>
internal sealed class VisitorProgress(SavedItemStore items, KnownSkills skills, CurrentLearner learner)
{
    private Task<IReadOnlyDictionary<string, SavedItem>>? _savedItems;
    private Task<IReadOnlyDictionary<string, SkillRecord>>? _skills;

    /// <summary>The visitor's record for each answered question, keyed by question ID.</summary>
    public Task<IReadOnlyDictionary<string, SkillRecord>> Skills => _skills ??= LoadSkills();

    /// <summary>The visitor's bookmarks, notes, and read status, keyed by item.</summary>
    public Task<IReadOnlyDictionary<string, SavedItem>> SavedItems => _savedItems ??= LoadSavedItems();

    /// <summary>Determines whether the visitor has no answers and no saved items.</summary>
    public async Task<bool> IsEmpty() => (await SavedItems).Count == 0 && (await Skills).Count == 0;

    /// <summary>Gets an item's bookmark state.</summary>
    public async Task<SavedItem> GetBookmark(string item) =>
        (await SavedItems).GetValueOrDefault(item)
            ?? new SavedItem(item, IsBookmarked: false, IsRead: false, HasNote: false);

    private async Task<IReadOnlyDictionary<string, SkillRecord>> LoadSkills() =>
        await skills.GetForUser(await learner.GetState());

    private async Task<IReadOnlyDictionary<string, SavedItem>> LoadSavedItems()
    {
        if (await learner.GetState() is not { } state)
        {
            return ImmutableDictionary<string, SavedItem>.Empty;
        }

        return (await items.List(state)).ToDictionary(saved => saved.Item, StringComparer.Ordinal);
    }
}
