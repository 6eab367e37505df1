using System.Globalization;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Shared.Controls;

/// <summary>
/// A sortable, paged table. The URL holds the sort column's key, prefixed with a minus sign for ascending order.
/// </summary>
/// <typeparam name="T">The type of the row items.</typeparam>
public sealed partial class DataList<T>(NavigationManager navigation)
{
    private readonly List<ListColumn<T>> _columns = [];

    /// <summary>The rows, in their default order.</summary>
    [Parameter, EditorRequired]
    public required IReadOnlyList<T> Items { get; set; }

    /// <summary>The table's accessible name.</summary>
    [Parameter, EditorRequired]
    public required string Label { get; set; }

    /// <summary>The columns.</summary>
    [Parameter, EditorRequired]
    public required RenderFragment ChildContent { get; set; }

    /// <summary>The message shown if there are no rows.</summary>
    [Parameter]
    public string Empty { get; set; } = "Nothing matches these filters.";

    /// <summary>The page to show, from 1; null for a list that's shown whole.</summary>
    [Parameter]
    public int? Page { get; set; }

    /// <summary>How many rows a page has.</summary>
    [Parameter]
    public int PageSize { get; set; } = Pager.Size;

    /// <summary>The total row count, if the database has already sorted and paged the items.</summary>
    [Parameter]
    public int? Total { get; set; }

    /// <summary>The items' default order as a URL sort value, or null if it matches no column.</summary>
    [Parameter]
    public string? Order { get; set; }

    /// <summary>A prefix for the sort parameter, which distinguishes several lists on one page.</summary>
    [Parameter]
    public string? Name { get; set; }

    /// <summary>A class for the list's own styles.</summary>
    [Parameter]
    public string? Class { get; set; }

    private int Count => Total ?? Items.Count;

    private int PageCount => Page is null ? 1 : Pager.CountPages(Count, PageSize);

    private int CurrentPage => Math.Min(Page ?? 1, PageCount);

    private string SortName => Name is null ? ListUrl.Sort : $"{Name}-{ListUrl.Sort}";

    private string? Sort
    {
        get
        {
            var requested = navigation.GetQueryValue(SortName);
            var isValid = requested is not null && _columns.Exists(column => column.SortsBy(requested));
            return isValid ? requested : Order;
        }
    }

    /// <summary>Registers a column.</summary>
    internal void Add(ListColumn<T> column) => _columns.Add(column);

    private IEnumerable<T> GetRows()
    {
        if (Total is not null)
        {
            return Items;
        }

        var sorted = SortItems();
        return Page is null ? sorted : sorted.Skip((CurrentPage - 1) * PageSize).Take(PageSize);
    }

    private IEnumerable<T> SortItems()
    {
        var sort = Sort;
        var getValue = _columns.Find(column => column.SortsBy(sort))?.Value;
        if (getValue is null)
        {
            return Items;
        }

        return IsAscending(sort!) ? Items.OrderBy(getValue) : Items.OrderByDescending(getValue);
    }

    private static bool IsAscending(string sort) => sort[0] == '-';

    private string? GetSortDirection(ListColumn<T> column)
    {
        if (!column.SortsBy(Sort))
        {
            return null;
        }

        return IsAscending(Sort!) ? "ascending" : "descending";
    }

    private string GetSortUrl(string key)
    {
        var next = GetNextSort(key);
        return navigation.WithQueryValue(SortName, next == Order ? null : next);
    }

    /// <summary>Cycles through ascending, descending, and the original order.</summary>
    private string? GetNextSort(string key)
    {
        var ascending = $"-{key}";
        var descending = key;
        if (Sort == ascending)
        {
            return descending;
        }

        if (Sort == descending && descending != Order)
        {
            return null;
        }

        return ascending;
    }

    private string GetPageUrl(int page) =>
        navigation.WithQueryValue(ListUrl.Page, page > 1 ? page.ToString(CultureInfo.InvariantCulture) : null);
}
