using Interview.Data.Bookmarks;
using Interview.Web.Library.Search;
using Interview.Web.Simulations.Catalog;

namespace Interview.Web.Library.Scenarios;

/// <summary>Everything that can differ between two cards of one scenario.</summary>
public sealed record ScenarioCardState(bool IsCompact, SavedItem Saved, int SolvedChallenges)
{
    /// <summary>Visitors whose cards have the same key share their HTML.</summary>
    internal string CacheKey =>
        $"card {IsCompact} {Saved.IsRead} {Saved.IsBookmarked} {Saved.HasNote} {SolvedChallenges}";

    internal static ScenarioCardState Of(
        ScenarioEntry entry, bool isCompact, IReadOnlyDictionary<string, SavedItem> savedItems)
    {
        var item = SearchEntry.ScenarioPrefix + entry.Scenario.Id;
        var saved = savedItems.GetValueOrDefault(item)
            ?? new SavedItem(item, IsBookmarked: false, IsRead: false, HasNote: false);
        return new ScenarioCardState(isCompact, saved, ChallengeProgress.ListSolved(entry.Story, savedItems).Count());
    }
}
