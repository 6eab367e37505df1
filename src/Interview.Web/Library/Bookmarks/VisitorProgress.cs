using System.Collections.Frozen;
using Interview.Data.Bookmarks;
using Interview.Data.Learning;
using Interview.Practice.Learning;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Diagnostics;

namespace Interview.Web.Library.Bookmarks;

/// <summary>
/// The current visitor's progress on questions, guides, and scenarios, loaded at most once per request.
/// </summary>
internal sealed class VisitorProgress(SavedItemStore items, KnownSkills skills, IHttpContextAccessor context)
{
    private Task<FrozenDictionary<string, SavedItem>>? _all;
    private Task<IReadOnlyDictionary<string, SkillRecord>>? _skills;

    /// <summary>The visitor's record for each answered question, keyed by question ID.</summary>
    public Task<IReadOnlyDictionary<string, SkillRecord>> Skills => _skills ??= skills.GetForUser(Visitor);

    /// <summary>The visitor's bookmarks, notes, and read status, keyed by item.</summary>
    public Task<FrozenDictionary<string, SavedItem>> SavedItems => _all ??= LoadBookmarks();

    /// <summary>The visitor's ID. It's null on an error page, which must not use the database.</summary>
    public Guid? Visitor => context.HttpContext?.Features.Get<IExceptionHandlerFeature>() is null
        ? context.HttpContext?.User.GetVisitorId()
        : null;

    /// <summary>Determines whether the visitor has no answers and no saved items.</summary>
    public async Task<bool> IsEmpty() => (await SavedItems).Count == 0 && (await Skills).Count == 0;

    /// <summary>Gets an item's bookmark state.</summary>
    public async Task<SavedItem> GetBookmark(string item) =>
        (await SavedItems).GetValueOrDefault(item) ?? new SavedItem(item, false, false, false);

    private async Task<FrozenDictionary<string, SavedItem>> LoadBookmarks() =>
        (await items.ListForUser(Visitor)).ToFrozenDictionary(kept => kept.Item, StringComparer.Ordinal);
}
