using System.Collections.Immutable;
using Interview.Playback.Formatting;

namespace Interview.Web.Study.Today;

/// <summary>
/// What every page shows of a learner's day: the review count and, on the day's pages, the navigation bar.
/// </summary>
/// <param name="DueQuestions">The IDs of the questions that are still due for review today.</param>
/// <param name="Items">The items on today's list, except those postponed to another day.</param>
internal sealed record DaySummary(ImmutableHashSet<string> DueQuestions, ImmutableArray<DaySummaryItem> Items)
{
    public static DaySummary Empty { get; } = new([], []);

    public int Reviews => DueQuestions.Count;

    /// <summary>Whether the learner follows the list as their plan.</summary>
    public bool HasPlan { get; init; }

    /// <summary>Finds the item with a page at the path, or returns null.</summary>
    public DaySummaryItem? FindByPath(PathString path) => Items.OrderBy(line => line.IsDone)
        .FirstOrDefault(
            line => line.UrlPrefixes.Any(place => path.StartsWithSegments(place, StringComparison.Ordinal)));

    /// <summary>Finds the next unfinished item, or returns null.</summary>
    public DaySummaryItem? FindNext(DaySummaryItem line) => Items.SkipWhile(other => other != line).Skip(1)
        .FirstOrDefault(other => !other.IsDone);
}

/// <summary>An item on today's list.</summary>
/// <param name="Key">The item's identifier in forms.</param>
/// <param name="Title">What to do.</param>
/// <param name="Minutes">How long it takes.</param>
/// <param name="IsDone">Whether it's done.</param>
/// <param name="UrlPrefixes">The URL prefixes of the item's pages.</param>
/// <param name="Guides">The guides that are left to read in it, in order.</param>
/// <param name="Questions">The number of questions after the guides.</param>
internal sealed record DaySummaryItem(
    string Key,
    string Title,
    int Minutes,
    bool IsDone,
    ImmutableArray<string> UrlPrefixes,
    ImmutableArray<(string Place, string Title)> Guides,
    int Questions)
{
    /// <summary>Returns the title of the item's next part after the current guide, or null.</summary>
    public string? FindNextPartTitle(PathString guide) => Guides.FirstOrDefault(other => other.Place != guide).Title
        ?? (Questions > 0 ? Numbers.Pluralize(Questions, "question") : null);
}
