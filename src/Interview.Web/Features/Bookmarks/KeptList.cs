using System.Collections.Immutable;
using System.Globalization;
using Interview.Data.Bookmarks;
using Interview.Web.Components.Kit;
using Interview.Web.Features.Search;
using Microsoft.AspNetCore.WebUtilities;

namespace Interview.Web.Features.Bookmarks;

/// <summary>A page of what a learner has bookmarked and written notes on.</summary>
/// <param name="View">What is listed.</param>
/// <param name="Views">What can be listed, its name, and how much there is of it.</param>
/// <param name="Rows">The items of this page with their notes; an entry is null if its item is gone.</param>
/// <param name="Page">The page, from 1.</param>
/// <param name="Pages">How many pages there are.</param>
internal sealed record KeptList(
    KeptView View,
    ImmutableArray<(KeptView View, string Name, int Count)> Views,
    ImmutableArray<(string Id, Entry? Entry, string? Note)> Rows,
    int Page,
    int Pages)
{
    private const int PageSize = 20;

    /// <summary>The list of somebody who keeps nothing.</summary>
    public static KeptList Empty { get; } = new(KeptView.All, [], [], 1, 1);

    /// <summary>How many items there are in all views together.</summary>
    public int Total => Views.Select(view => view.Count).FirstOrDefault();

    /// <summary>Reads a page of the list.</summary>
    public static async Task<KeptList> Read(
        KeptItems kept, Func<string, Entry?> named, Guid user, string? show, int page)
    {
        var all = (await kept.Of(user)).Where(item => item.IsBookmarked || item.HasNote).ToList();
        var view = Find(null, show);
        var shown = all.Where(item => IsIn(view, item)).ToList();
        var pages = Pager.Count(shown.Count, PageSize);
        page = Math.Min(page, pages);
        var items = shown.Skip((page - 1) * PageSize).Take(PageSize).Select(item => item.Item).ToList();
        var notes = await kept.Notes(user, items);
        return new KeptList(
            view,
            [
                (KeptView.All, "All", all.Count),
                (KeptView.Bookmarks, "Bookmarked", all.Count(item => item.IsBookmarked)),
                (KeptView.Notes, "With notes", all.Count(item => item.HasNote)),
            ],
            [.. items.Select(item => (item, named(item), notes.GetValueOrDefault(item)))],
            page,
            pages);
    }

    /// <summary>The address of a page of a view.</summary>
    public static string Address(KeptView view, int page) => QueryHelpers.AddQueryString(
        "/bookmarks",
        new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["show"] = view == KeptView.All ? null : Name(view),
            ["page"] = page > 1 ? page.ToString(CultureInfo.InvariantCulture) : null,
        });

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
