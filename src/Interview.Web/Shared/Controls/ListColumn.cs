using Microsoft.AspNetCore.Components;

namespace Interview.Web.Shared.Controls;

/// <summary>A column of a <see cref="DataList{T}"/>, which draws it.</summary>
/// <typeparam name="T">The type of the row items.</typeparam>
public sealed class ListColumn<T> : DeferredComponent
{
    /// <summary>The column header.</summary>
    [Parameter, EditorRequired]
    public required string Title { get; set; }

    /// <summary>Selects the sort value, which is also displayed if there's no cell template.</summary>
    [Parameter]
    public Func<T, object?>? Value { get; set; }

    /// <summary>The cell template.</summary>
    [Parameter]
    public RenderFragment<T>? ChildContent { get; set; }

    /// <summary>
    /// The sort key in the URL, for columns that the database sorts. Defaults to one derived from the title.
    /// </summary>
    [Parameter]
    public string? Key { get; set; }

    /// <summary>Whether the column is shown only on wide screens.</summary>
    [Parameter]
    public bool IsWide { get; set; }

    /// <summary>Whether the header is visually hidden, such as for a column of buttons.</summary>
    [Parameter]
    public bool IsTitleHidden { get; set; }

    /// <summary>The sort key in the URL, or null if the column isn't sortable.</summary>
    internal string? SortKey => Key ?? DefaultSortKey;

    /// <summary>The class of its cells.</summary>
    internal string? Class => IsWide ? "wide" : null;

    /// <summary>The CSS class of a header that isn't a link.</summary>
    internal string? TitleClass => IsTitleHidden ? "visually-hidden" : null;

    private string? DefaultSortKey => Value is null ? null : Title.ToLowerInvariant().Replace(' ', '-');

    [CascadingParameter]
    private DataList<T> List { get; set; } = null!;

    /// <summary>Determines whether a URL's sort value refers to this column, in either direction.</summary>
    internal bool SortsBy(string? sort) => SortKey is { } key && (sort == key || sort == $"-{key}");

    /// <summary>The content of a row's cell.</summary>
    internal RenderFragment RenderCell(T item) =>
        ChildContent?.Invoke(item) ?? (cell => cell.AddContent(0, Value?.Invoke(item)));

    /// <inheritdoc/>
    protected override void OnInitialized() => List.Add(this);
}
