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

    private string? Sort =>
        navigation.GetQueryValue(SortName) is { } asked && _columns.Exists(column => column.SortsBy(asked))
            ? asked
            : Order;

    /// <summary>Registers a column.</summary>
    internal void Add(ListColumn<T> column) => _columns.Add(column);

    private IEnumerable<T> GetRows()
    {
        if (Total is not null)
        {
            return Items;
        }

        var sort = Sort;
        var sorted = _columns.Find(column => column.SortsBy(sort)) is not { Value: { } value } ? Items.AsEnumerable()
            : sort![0] == '-' ? Items.OrderBy(value)
            : Items.OrderByDescending(value);
        return Page is null ? sorted : sorted.Skip((CurrentPage - 1) * PageSize).Take(PageSize);
    }

    private string? GetSortDirection(ListColumn<T> column)
    {
        if (!column.SortsBy(Sort))
        {
            return null;
        }

        return Sort![0] == '-' ? "ascending" : "descending";
    }

    /// <summary>Cycles through ascending, descending, and the original order.</summary>
    private string GetSortUrl(string key)
    {
        var next = Sort == $"-{key}" ? key : Sort == key && key != Order ? null : $"-{key}";
        return navigation.WithQueryValue(SortName, next == Order ? null : next);
    }

    private string GetPageUrl(int page) =>
        navigation.WithQueryValue(ListUrl.Page, page > 1 ? page.ToString(CultureInfo.InvariantCulture) : null);
}
