using System.Collections.Immutable;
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
    public static IEnumerable<GalleryGroup> GroupEntries(ImmutableArray<ScenarioEntry> found, GalleryQuery query)
    {
        if (query.Text.Length > 0)
        {
            return found.IsEmpty ? [] : [new GalleryGroup("results", "Results", found)];
        }

        ImmutableArray<ScenarioEntry> featured = query.Module is null
            ? [.. found.Where(entry => entry.Story?.Rank <= FeaturedCount).OrderBy(entry => entry.Story!.Rank)]
            : [];
        var modules = found.Except(featured)
            .GroupBy(entry => entry.Topic?.Module)
            .Select(module => new GalleryGroup(module.Key?.Slug ?? "others", module.Key?.Title ?? "Others", [.. module])
            {
                IsCompact = query.Module is null,
            });
        return featured.IsEmpty ? modules : modules.Prepend(new GalleryGroup("asked-most", "Asked most", featured));
    }
}
