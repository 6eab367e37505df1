using System.Collections.Immutable;
using Interview.Questions;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Site.Curating;

/// <summary>The coverage pages' filters, as encoded in the URL.</summary>
public sealed record CoverageQuery
{
    /// <summary>The levels that a question can have.</summary>
    internal static readonly ImmutableArray<int> Levels = [1, 2, 3, 4, 5];

    /// <summary>The only kind of question to count; null for all.</summary>
    public string? Kind { get; init; }

    /// <summary>The only level to count; null for all.</summary>
    public int? Level { get; init; }

    /// <summary>The only file whose faults to show; null for all.</summary>
    public string? File { get; init; }

    /// <summary>Which rows to show.</summary>
    public CoverageView View { get; init; }

    /// <summary>The page of the longest list, from 1.</summary>
    public int Page { get; init; } = 1;

    /// <summary>Parses the query string, ignoring invalid values.</summary>
    /// <param name="getValue">Returns a query parameter's value, or null if it's missing.</param>
    internal static CoverageQuery Parse(Func<string, string?> getValue) => new()
    {
        Kind = getValue("kind"),
        Level = Levels.Cast<int?>().FirstOrDefault(level => $"{level}" == getValue("level")),
        File = getValue("file"),
        View = Enum.GetValues<CoverageView>().FirstOrDefault(view => ToQueryValue(view) == getValue("show")),
        Page = Pager.ParsePage(getValue("page")),
    };

    /// <summary>Creates the filter option for a view.</summary>
    internal static FilterOption CreateOption(CoverageView view, string text, int count) =>
        new(ToQueryValue(view), text, count);

    /// <summary>Whether a question has the selected kind and level.</summary>
    internal bool Matches(Question question) =>
        (Kind is null || question.Kind == Kind) && (Level is null || question.Level == Level);

    private static string ToQueryValue(CoverageView view) => view.ToString().ToLowerInvariant();
}

/// <summary>Which rows a curator wants to see.</summary>
public enum CoverageView
{
    /// <summary>All rows.</summary>
    All,

    /// <summary>Rows with coverage gaps.</summary>
    Gaps,

    /// <summary>Questions whose answers aren't verified by computation.</summary>
    Unproved,

    /// <summary>Questions that were never asked.</summary>
    Unasked,

    /// <summary>Questions whose statistics suggest that they need review.</summary>
    Review,
}
