using System.Collections.Frozen;
using System.Collections.Immutable;
using Interview.Questions;
using Interview.Questions.Stories;
using Interview.Web.Shared.Content;

namespace Interview.Web.Library.Search;

/// <summary>Finds what is in the bank.</summary>
internal sealed class BankSearch : IContentIndex
{
    private const int MaxNearMatches = 5;

    private readonly ImmutableArray<SearchEntry> _entries;
    private readonly FrozenDictionary<string, SearchEntry> _named;
    private readonly Lazy<SearchIndex> _index;
    private readonly ImmutableArray<ScenarioStory> _stories = [];

    public BankSearch(QuestionBank bank)
        : this(bank, SearchEntry.ListAll(bank))
    {
        _stories = bank.Stories;
    }

    private BankSearch(QuestionBank bank, ImmutableArray<SearchEntry> entries)
    {
        _entries = entries;
        _named = _entries.Where(entry => entry.Id is not null).DistinctBy(entry => entry.Id, StringComparer.Ordinal)
            .ToFrozenDictionary(entry => entry.Id!, StringComparer.Ordinal);
        _index = new(() => SearchIndex.Of(_entries, topic => bank.FindTopic(topic)?.Title ?? topic));
    }

    /// <summary>Creates a search over questions that aren't in the bank.</summary>
    public static BankSearch CreateFor(IEnumerable<Question> questions, QuestionBank bank) =>
        new(bank, [.. questions.Select(SearchEntry.Of)]);

    /// <summary>How much can be found.</summary>
    public int Count => _entries.Length;

    /// <summary>Whether words can be looked for yet.</summary>
    public bool IsReady => _index.IsValueCreated;

    /// <summary>Reads all words, which takes a moment.</summary>
    public void Build() => _ = _index.Value;

    /// <summary>The question, guide, scenario or design with an id such as <c>scenario/quorum</c>, or null.</summary>
    public SearchEntry? FindById(string? id) => id is null ? null : _named.GetValueOrDefault(id);

    /// <summary>The same in the bank and in a learner's own questions; who looks for words means these first.</summary>
    public SearchMatches Find(SearchQuery query, BankSearch own) =>
        query.Text.Length == 0 ? Find(query).Concat(own.Find(query)) : own.Find(query).Concat(Find(query));

    /// <summary>What fits a query: the best first, or in the order of the bank where there are no words.</summary>
    public SearchMatches Find(SearchQuery query)
    {
        if (query.Text.Length == 0)
        {
            return new SearchMatches([.. _entries.Where(query.Matches)], [], []);
        }

        var all = _index.Value.MatchAll(query.Text);
        var fitting = FilterEntries(all);
        if (!fitting.IsEmpty)
        {
            var bestScenario = ScenarioTermSearch.Find(_stories, query.Text)
                .Select(id => FindById(SearchEntry.ScenarioPrefix + id))
                .FirstOrDefault();
            var ranked = fitting
                .OrderByDescending(entry => IsLookupFor(entry, query.Text))
                .ThenByDescending(entry => ReferenceEquals(entry, bestScenario));
            return new SearchMatches([.. ranked], [], all.Forms);
        }

        var any = _index.Value.MatchAny(query.Text);
        return new SearchMatches([], [.. FilterEntries(any).Take(MaxNearMatches)], any.Forms);

        ImmutableArray<SearchEntry> FilterEntries(WordMatch match) =>
            [.. match.Entries.Select(number => _entries[number]).Where(query.Matches)];
    }

    /// <summary>
    /// Finds a sentence's closest match in a category. Returns null if nothing shares a word with it.
    /// </summary>
    public SearchEntry? FindNearest(string sentence, SearchCategory shelf) => _index.Value.MatchAny(sentence).Entries
        .Select(number => _entries[number])
        .FirstOrDefault(entry => entry.Shelf == shelf);

    /// <summary>A lookup stands above all other results where its names have every word.</summary>
    private static bool IsLookupFor(SearchEntry entry, string text) => entry.Shelf == SearchCategory.Lookups
        && !SearchAnalyzer.Tokenize(text).ExceptBy(
            SearchAnalyzer.Tokenize(string.Join(' ', entry.Names.Add(entry.Title))).Select(word => word.Stem),
            word => word.Stem,
            StringComparer.Ordinal).Any();
}

/// <summary>The results of a search.</summary>
/// <param name="Fitting">What fits the query.</param>
/// <param name="Nearest">Where nothing fits, the few that come closest.</param>
/// <param name="Forms">The forms of the words to mark.</param>
internal sealed record SearchMatches(
    ImmutableArray<SearchEntry> Fitting, ImmutableArray<SearchEntry> Nearest, ImmutableHashSet<string> Forms)
{
    /// <summary>Combines the results of two searches, with these first.</summary>
    public SearchMatches Concat(SearchMatches other) =>
        new(Fitting.AddRange(other.Fitting), Nearest.AddRange(other.Nearest), Forms.Union(other.Forms));

    /// <summary>What of it passes one more test.</summary>
    public SearchMatches Where(Func<SearchEntry, bool> admits) =>
        this with { Fitting = [.. Fitting.Where(admits)], Nearest = [.. Nearest.Where(admits)] };
}
