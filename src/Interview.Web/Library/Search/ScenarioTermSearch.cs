using System.Collections.Immutable;
using Interview.Questions.Stories;

namespace Interview.Web.Library.Search;

/// <summary>Finds scenarios by their standard term, which each one has in its title or lead.</summary>
internal static class ScenarioTermSearch
{
    /// <summary>Returns scenario IDs: matches in the title first, and among equals, the most asked.</summary>
    public static ImmutableArray<string> Find(IEnumerable<ScenarioStory> stories, string term)
    {
        var stems = ListStems(term).ToHashSet(StringComparer.Ordinal);
        if (stems.Count == 0)
        {
            return [];
        }

        return
        [
            .. stories
                .Where(story => stems.IsSubsetOf(ListStems($"{story.Title} {story.Summary}")))
                .OrderByDescending(story => stems.IsSubsetOf(ListStems(story.Title)))
                .ThenBy(story => story.Rank ?? int.MaxValue)
                .Select(story => story.Slug),
        ];
    }

    private static IEnumerable<string> ListStems(string text) =>
        SearchAnalyzer.Tokenize(text).Select(word => word.Stem);
}
