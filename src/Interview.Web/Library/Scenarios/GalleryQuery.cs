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

    public string? Subject { get; private init; }

    /// <summary>The filter on the user's saved items, such as bookmarks and notes.</summary>
    public BookmarkFilter Saved { get; init; }

    /// <summary>A message about an invalid URL parameter, or null if all are valid.</summary>
    public string? Notice { get; private init; }

    /// <summary>The IDs of the scenarios that match the words, best first.</summary>
    private ImmutableArray<string> TermMatches { get; init; } = [];

    /// <summary>Parses the query. An unknown subject is ignored and reported.</summary>
    public static GalleryQuery Parse(
        QuestionBank bank, BankSearch search, string? text, string? subjectSlug, string? kept)
    {
        var query = new GalleryQuery
        {
            Text = text?.Trim() ?? "",
            TermMatches = FindTermMatches(search, text),
            Saved = BookmarkList.ParseFilter(SearchCategory.Scenarios, kept),
        };
        if (string.IsNullOrEmpty(subjectSlug))
        {
            return query;
        }

        if (bank.Topics.Any(topic => topic.Subject.Slug == subjectSlug))
        {
            return query with { Subject = subjectSlug };
        }

        return query with { Notice = $"There is no subject “{subjectSlug}”; scenarios from every subject are listed." };
    }

    /// <summary>The scenarios that are in the subject and match the words, best match first.</summary>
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
                .Where(entry => Subject is null || entry.Topic?.Subject.Slug == Subject)
                .Where(entry => MatchesProgress(entry, savedItems)),
        ];
    }

    private bool MatchesProgress(ScenarioEntry entry, IReadOnlyDictionary<string, SavedItem> savedItems) => Saved switch
    {
        BookmarkFilter.Done => ChallengeProgress.IsDone(entry.Story, savedItems),
        BookmarkFilter.Open => !ChallengeProgress.IsDone(entry.Story, savedItems),
        _ => BookmarkList.Matches(Saved, savedItems.GetValueOrDefault(GetItemId(entry))),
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
