using System.Collections.Immutable;
using Interview.Questions;
using Interview.Web.Components.Kit;

namespace Interview.Web.Features.Curating;

/// <summary>What a curator looks at, as it stands in the address.</summary>
public sealed record CoverageQuery
{
    /// <summary>The levels that a question can have.</summary>
    public static readonly ImmutableArray<int> Levels = [1, 2, 3, 4, 5];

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

    /// <summary>Reads an address; what means nothing is left out.</summary>
    /// <param name="chosen">What the address has under a name; null for nothing.</param>
    public static CoverageQuery Read(Func<string, string?> chosen) => new()
    {
        Kind = chosen("kind"),
        Level = Levels.Cast<int?>().FirstOrDefault(level => $"{level}" == chosen("level")),
        File = chosen("file"),
        View = Enum.GetValues<CoverageView>().FirstOrDefault(view => Name(view) == chosen("show")),
        Page = Pager.Read(chosen("page")),
    };

    /// <summary>A view as a filter offers it.</summary>
    public static FilterOption Option(CoverageView view, string text, int count) => new(Name(view), text, count);

    /// <summary>Whether a question is of the kind and level to count.</summary>
    public bool Admits(Question question) =>
        (Kind is null || question.Kind == Kind) && (Level is null || question.Level == Level);

    private static string Name(CoverageView view) => view.ToString().ToLowerInvariant();
}

/// <summary>Which rows a curator wants to see.</summary>
public enum CoverageView
{
    /// <summary>All of them.</summary>
    All,

    /// <summary>What lacks something.</summary>
    Gaps,

    /// <summary>Questions whose answer nothing computes.</summary>
    Unproved,

    /// <summary>Questions that were never asked.</summary>
    Unasked,

    /// <summary>Questions whose figures call for another look.</summary>
    Review,
}
