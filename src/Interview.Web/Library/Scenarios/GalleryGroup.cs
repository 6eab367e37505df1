using System.Collections.Immutable;
using Interview.Questions;
using Interview.Web.Library.Topics;
using Interview.Web.Simulations.Catalog;

namespace Interview.Web.Library.Scenarios;

/// <summary>Scenarios under one heading.</summary>
/// <param name="Id">The group's element ID.</param>
/// <param name="Title">The heading.</param>
/// <param name="Entries">The scenarios.</param>
internal sealed record GalleryGroup(string Id, string Title, ImmutableArray<ScenarioEntry> Entries)
{
    private const int FeaturedCount = 8;

    /// <summary>Whether its scenarios are listed without pictures.</summary>
    public bool IsCompact { get; private init; }

    /// <summary>
    /// Search results keep their order. Without a module, the most asked come first, then the rest by module.
    /// </summary>
    public static IEnumerable<GalleryGroup> GroupEntries(
        QuestionBank bank, ImmutableArray<ScenarioEntry> found, GalleryQuery query)
    {
        if (query.Text.Length > 0)
        {
            return found.IsEmpty ? [] : [new GalleryGroup("results", "Results", found)];
        }

        var featured = query.Module is null ? ListMostAsked(bank, found) : [];
        var modules = found.Except(featured)
            .GroupBy(entry => entry.Topic?.Module)
            .Select(module => new GalleryGroup(module.Key?.Slug ?? "others", module.Key?.Title ?? "Others", [.. module])
            {
                IsCompact = query.Module is null,
            });
        if (featured.IsEmpty)
        {
            return modules;
        }

        return modules.Prepend(new GalleryGroup("asked-most", "Asked most", featured));
    }

    /// <summary>A story's own rank only breaks ties, or stands in for a ranking that the bank doesn't have.</summary>
    private static ImmutableArray<ScenarioEntry> ListMostAsked(QuestionBank bank, IEnumerable<ScenarioEntry> found) =>
    [
        .. found.Where(entry => CountSources(bank, entry) > 0 || entry.Story?.Rank <= FeaturedCount)
            .OrderByDescending(entry => CountSources(bank, entry))
            .ThenBy(entry => entry.Story?.Rank ?? int.MaxValue)
            .Take(FeaturedCount),
    ];

    private static int CountSources(QuestionBank bank, ScenarioEntry entry) =>
        TopicRanking.CountSources(bank, entry.Topic?.Slug);
}
