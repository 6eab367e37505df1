using System.Collections.Immutable;
using Interview.Data.Bookmarks;
using Interview.Questions;
using Interview.Web.Library.Bookmarks;
using Interview.Web.Library.Search;
using Interview.Web.Simulations.Catalog;

namespace Interview.Web.Library.Scenarios;

/// <summary>The scenario gallery's search text and filters, as encoded in the URL.</summary>
internal sealed record GalleryQuery
{
    public string Text { get; private init; } = "";

    public string? Module { get; private init; }

    /// <summary>The filter on the user's saved items, such as bookmarks and notes.</summary>
    public BookmarkFilter Kept { get; init; }

    /// <summary>A message about an invalid URL parameter, or null if all are valid.</summary>
    public string? Notice { get; private init; }

    /// <summary>The IDs of the scenarios that match the words, best first.</summary>
    private ImmutableArray<string> TermMatches { get; init; } = [];

    /// <summary>Parses the query. An unknown module is ignored and reported.</summary>
    public static GalleryQuery Parse(QuestionBank bank, BankSearch search, string? text, string? module, string? kept)
    {
        var query = new GalleryQuery
        {
            Text = text?.Trim() ?? "",
            TermMatches = FindTermMatches(search, text),
            Kept = BookmarkList.ParseFilter(SearchCategory.Scenarios, kept),
        };
        if (string.IsNullOrEmpty(module))
        {
            return query;
        }

        if (bank.Topics.Any(topic => topic.Module.Slug == module))
        {
            return query with { Module = module };
        }

        return query with { Notice = $"There is no subject “{module}”; scenarios from every subject are listed." };
    }

    /// <summary>The scenarios that are in the module and match the words, best match first.</summary>
    /// <param name="all">All scenarios.</param>
    /// <param name="savedItems">The user's bookmarks and notes, keyed by item.</param>
    public ImmutableArray<ScenarioEntry> Filter(
        ImmutableArray<ScenarioEntry> all, IReadOnlyDictionary<string, SavedItem> savedItems)
    {
        var found = Text.Length == 0
            ? all
            : TermMatches.SelectMany(id => all.Where(entry => GetItemId(entry) == id));
        return
        [
            .. found
                .Where(entry => Module is null || entry.Topic?.Module.Slug == Module)
                .Where(entry => MatchesProgress(entry, savedItems)),
        ];
    }

    private bool MatchesProgress(ScenarioEntry entry, IReadOnlyDictionary<string, SavedItem> savedItems) => Kept switch
    {
        BookmarkFilter.Done => ChallengeProgress.IsDone(entry.Story, savedItems),
        BookmarkFilter.Open => !ChallengeProgress.IsDone(entry.Story, savedItems),
        _ => BookmarkList.Matches(Kept, savedItems.GetValueOrDefault(GetItemId(entry))),
    };

    private static string GetItemId(ScenarioEntry entry) => SearchEntry.ScenarioPrefix + entry.Scenario.Id;

    private static ImmutableArray<string> FindTermMatches(BankSearch search, string? text)
    {
        if (string.IsNullOrWhiteSpace(text))
        {
            return [];
        }

        return [.. search.Find(text, SearchCategory.Scenarios).Select(entry => entry.Id!)];
    }
}
