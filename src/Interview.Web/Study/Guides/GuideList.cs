using System.Collections.Immutable;
using Interview.Web.Library.Bookmarks;
using Interview.Web.Library.Search;
using Interview.Web.Library.Topics;

namespace Interview.Web.Study.Guides;

/// <summary>The guides that match a search and filter, grouped by chapter.</summary>
/// <param name="View">The active filter.</param>
/// <param name="Chapters">The chapters, each with the sections that fit. Search results are one group.</param>
internal sealed record GuideList(BookmarkFilter View, ImmutableArray<Chapter> Chapters)
{
    /// <summary>How many guides are listed.</summary>
    public int Count => Chapters.Sum(chapter => chapter.Written.Count());

    /// <summary>What is listed, such as <c>12 guides you haven't read</c>.</summary>
    public string Heading => BookmarkLabels.FormatCount(Count, View, SearchCategory.Guides);

    /// <summary>Builds the list of guides that match a search and filter.</summary>
    /// <param name="all">All chapters.</param>
    /// <param name="view">The active filter.</param>
    /// <param name="matches">The search results, best first, or null to list the guides by chapter.</param>
    /// <param name="reader">The reader's progress.</param>
    public static GuideList Build(
        ImmutableArray<Chapter> all, BookmarkFilter view, IEnumerable<SearchEntry>? matches, GuideProgress reader)
    {
        var chapters = matches is null ? all : GroupSearchResults(all, matches);
        return new GuideList(view, [.. chapters.Select(FilterSections).Where(chapter => !chapter.Sections.IsEmpty)]);

        Chapter FilterSections(Chapter chapter) => chapter with { Sections = [.. chapter.Written.Where(Matches)] };

        bool Matches(ChapterSection section) => BookmarkList.Matches(view, reader.FindSaved(section));
    }

    /// <summary>Puts the matching guides into a single chapter, best first.</summary>
    private static ImmutableArray<Chapter> GroupSearchResults(
        ImmutableArray<Chapter> all, IEnumerable<SearchEntry> matches)
    {
        if (all.IsEmpty)
        {
            return [];
        }

        var sections = matches.Join(
            all.SelectMany(chapter => chapter.Written),
            match => match.Id,
            section => section.Item,
            (_, section) => section,
            StringComparer.Ordinal);
        return [all[0] with { Sections = [.. sections] }];
    }
}
