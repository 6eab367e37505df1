using System.Collections.Frozen;
using System.Collections.Immutable;
using Interview.Questions;
using Interview.Web.Shared.Configuration;
using Interview.Web.Shared.Content;

namespace Interview.Web.Library.Search;

/// <summary>Full-text search over the question bank's content.</summary>
internal sealed class BankSearch : IContentIndex
{
    private const float OwnQuestionBoost = 1.5f;

    private readonly Lazy<ImmutableArray<SearchEntry>> _entries;
    private readonly Lazy<FrozenDictionary<string, SearchEntry>> _byId;
    private readonly Lazy<SearchIndex> _index;
    private readonly Lazy<ILookup<string, string>> _synonyms;
    private readonly bool _buildsOnDemand;

    public BankSearch(QuestionBank bank, IConfiguration? configuration = null)
        : this(bank, () => SearchEntries.ListAll(bank))
    {
        _buildsOnDemand = configuration?.LoadsContentOnDemand() == true;
    }

    private BankSearch(QuestionBank bank, Func<ImmutableArray<SearchEntry>> listEntries)
    {
        _entries = new(listEntries);
        _byId = new(() => Entries.Where(entry => entry.Id is not null)
            .DistinctBy(entry => entry.Id, StringComparer.Ordinal)
            .ToFrozenDictionary(entry => entry.Id!, StringComparer.Ordinal));
        _synonyms = new(() => IndexSynonyms(bank.Synonyms));
        _index = new(() => new SearchIndex(Entries, topic => bank.FindTopic(topic)?.Title ?? topic));
    }

    /// <summary>Creates a search over questions that aren't in the bank.</summary>
    public static BankSearch CreateFor(IEnumerable<Question> questions, QuestionBank bank) =>
        new(bank, () => [.. questions.Select(SearchEntries.FromQuestion)]);

    /// <summary>The number of searchable entries.</summary>
    public int Count => Entries.Length;

    /// <summary>Whether pages can search: the index is built, or the first search is meant to build it.</summary>
    public bool IsReady => _buildsOnDemand || _index.IsValueCreated;

    private ImmutableArray<SearchEntry> Entries => _entries.Value;

    /// <summary>Builds the full-text index, unless it's built on demand.</summary>
    public void Build()
    {
        if (!IsReady)
        {
            _ = _index.Value;
        }
    }

    /// <summary>The question, guide, scenario or design with an id such as <c>scenario/quorum</c>, or null.</summary>
    public SearchEntry? FindById(string? id) => id is null ? null : _byId.Value.GetValueOrDefault(id);

    /// <summary>Finds the matches, best first. Without words, they're in the bank's order.</summary>
    /// <param name="query">The words and filters.</param>
    /// <param name="own">A learner's or team's questions, which are ranked along with the bank.</param>
    public SearchMatches Find(SearchQuery query, BankSearch? own = null)
    {
        if (query.Text.Length == 0)
        {
            return new SearchMatches([.. Entries.Concat(own?.Entries ?? []).Where(query.Matches)], []);
        }

        var (hits, forms) = Score(query.Text);
        if (own is { Count: > 0 })
        {
            var (ownHits, ownForms) = own.Score(query.Text);
            hits = hits.Concat(ownHits.Select(hit => (hit.Entry, hit.Score * OwnQuestionBoost)));
            forms = forms.Union(ownForms);
        }

        var ranked = hits.Where(hit => query.Matches(hit.Entry)).OrderByDescending(hit => hit.Score);
        return new SearchMatches([.. ranked.Select(hit => hit.Entry)], forms);
    }

    /// <summary>Finds the matches in one category, best first.</summary>
    public ImmutableArray<SearchEntry> Find(string text, SearchCategory category) =>
        Find(new SearchQuery { Text = text, Category = category }).Entries;

    private static ILookup<string, string> IndexSynonyms(IEnumerable<string[]> groups) =>
        (from names in groups
         let terms = names.Select(SearchAnalyzer.Normalize).Where(term => term.Length > 0).ToList()
         from term in terms
         from synonym in terms.Except([term], StringComparer.Ordinal)
         select (term, synonym)).ToLookup(pair => pair.term, pair => pair.synonym, StringComparer.Ordinal);

    private (IEnumerable<(SearchEntry Entry, float Score)> Hits, ImmutableHashSet<string> Forms) Score(string text)
    {
        var terms = new SearchTerms(text, _index.Value, _synonyms.Value);
        var hits = _index.Value.Search(terms.ToQuery()).Select(hit => (Entries[hit.Doc], hit.Score));
        return (new SearchRanking(text, terms).Rescore(hits), terms.Forms);
    }
}

/// <summary>The results of a search.</summary>
/// <param name="Entries">The matches, best first.</param>
/// <param name="Forms">The stems to highlight.</param>
internal sealed record SearchMatches(ImmutableArray<SearchEntry> Entries, ImmutableHashSet<string> Forms)
{
    public SearchMatches Where(Func<SearchEntry, bool> predicate) =>
        this with { Entries = [.. Entries.Where(predicate)] };
}
