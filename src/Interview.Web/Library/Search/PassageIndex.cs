using System.Collections.Immutable;
using Lucene.Net.Search;

namespace Interview.Web.Library.Search;

/// <summary>An index of every page's passages. It answers the same queries as the index of pages.</summary>
internal sealed class PassageIndex
{
    /// <summary>A page's first passage is its short answer, so another has to match clearly better.</summary>
    private const float FirstPassageBoost = 1.5f;

    private readonly ImmutableArray<(int Entry, SearchPassage Passage)> _passages;
    private readonly SearchIndex _index;

    public PassageIndex(ImmutableArray<SearchEntry> entries, Action? beforeEntry)
    {
        _passages =
        [
            .. from entry in entries.Index()
               from passage in entry.Item.Passages()
               where passage.Text.Length > 0
               select (entry.Index, passage),
        ];
        var passageEntries = _passages.Select(pair => ToEntry(entries[pair.Entry], pair.Passage));
        _index = new([.. passageEntries], getTopicTitle: topic => topic, beforeEntry);
    }

    /// <summary>Finds each entry's best passage, keyed by the entry's index.</summary>
    /// <returns>The passage to quote, and the highest score of any passage.</returns>
    public Dictionary<int, (SearchPassage Passage, float Score)> FindBest(Query query) => _index.Search(query)
        .GroupBy(hit => _passages[hit.Doc].Entry)
        .ToDictionary(
            hits => hits.Key,
            hits => (_passages[hits.MaxBy(GetQuoteScore).Doc].Passage, hits.Max(hit => hit.Score)));

    /// <summary>A passage rarely repeats its page's subject, so it inherits the title.</summary>
    private static SearchEntry ToEntry(SearchEntry page, SearchPassage passage) =>
        new(Id: null, page.Category, passage.Heading, page.Address, [], () => [passage.Text])
        {
            Summaries = () => [page.Title],
        };

    private float GetQuoteScore((int Doc, float Score) hit)
    {
        var isFirst = hit.Doc == 0 || _passages[hit.Doc - 1].Entry != _passages[hit.Doc].Entry;
        return isFirst ? hit.Score * FirstPassageBoost : hit.Score;
    }
}
