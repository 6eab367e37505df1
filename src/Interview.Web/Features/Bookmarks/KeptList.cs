using System.Collections.Immutable;
using Interview.Data.Bookmarks;
using Interview.Web.Components.Kit;
using Interview.Web.Features.Search;

namespace Interview.Web.Features.Bookmarks;

/// <summary>A page of what a learner has bookmarked and written notes on.</summary>
/// <param name="Items">All of it, on every page and in every view.</param>
/// <param name="View">What is listed.</param>
/// <param name="Rows">The items of this page with their notes; an entry is null if its item is gone.</param>
/// <param name="Page">The page, from 1.</param>
internal sealed record KeptList(
    ImmutableArray<KeptItem> Items,
    KeptView View,
    ImmutableArray<(string Id, Entry? Entry, string? Note)> Rows,
    int Page)
{
    /// <summary>The list of somebody who keeps nothing.</summary>
    public static KeptList Empty { get; } = new([], KeptView.All, [], 1);

    /// <summary>Reads a page of the list.</summary>
    public static async Task<KeptList> Read(
        KeptItems kept, Func<string, Entry?> named, Guid user, string? show, int page)
    {
        var all = (await kept.Of(user)).Where(item => item.IsBookmarked || item.HasNote).ToImmutableArray();
        var view = Find(null, show);
        var shown = all.Where(item => IsIn(view, item)).ToList();
        page = Math.Min(page, Pager.Count(shown.Count, Pager.Size));
        var items = shown.Skip((page - 1) * Pager.Size).Take(Pager.Size).Select(item => item.Item).ToList();
        var notes = await kept.Notes(user, items);
        return new KeptList(
            all, view, [.. items.Select(item => (item, named(item), notes.GetValueOrDefault(item)))], page);
    }

    /// <summary>How many items a view has.</summary>
    public int Count(KeptView view) => Items.Count(item => IsIn(view, item));

    /// <summary>What narrows down a list; only questions can be a learner's own.</summary>
    /// <param name="shelf">What the list has, or null for everything.</param>
    public static IEnumerable<KeptView> ViewsOf(Shelf? shelf) => shelf switch
    {
        Shelf.Questions => [KeptView.Bookmarks, KeptView.Notes, KeptView.Mine],
        Shelf.Guides or Shelf.Scenarios => [KeptView.Open, KeptView.Done, KeptView.Bookmarks],
        _ => [KeptView.Bookmarks, KeptView.Notes],
    };

    /// <summary>The view that an address names; all there is where it names none of the shelf's.</summary>
    public static KeptView Find(Shelf? shelf, string? name) =>
        ViewsOf(shelf).FirstOrDefault(view => Name(view) == name);

    /// <summary>A view as the address calls it.</summary>
    public static string Name(KeptView view) => view.ToString().ToLowerInvariant();

    /// <summary>Whether a view has an item; one on which nothing is kept is null.</summary>
    public static bool IsIn(KeptView view, KeptItem? item) => view switch
    {
        KeptView.Bookmarks => item is { IsBookmarked: true },
        KeptView.Notes => item is { HasNote: true },
        KeptView.Done => item is { IsRead: true },
        KeptView.Open => item is not { IsRead: true },
        _ => true,
    };
}

/// <summary>What a learner looks for among the things they keep.</summary>
public enum KeptView
{
    /// <summary>Whatever there is.</summary>
    All,

    /// <summary>What is bookmarked.</summary>
    Bookmarks,

    /// <summary>What has a note.</summary>
    Notes,

    /// <summary>Questions that the learner added.</summary>
    Mine,

    /// <summary>Guides that the learner has read, and scenarios that they have done.</summary>
    Done,

    /// <summary>Guides and scenarios that are left.</summary>
    Open,
}
