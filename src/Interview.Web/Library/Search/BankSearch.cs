using System.Collections.Frozen;
using System.Collections.Immutable;
using Interview.Questions;
using Interview.Web.Shared.Configuration;
using Interview.Web.Shared.Content;
using Lucene.Net.Search;

namespace Interview.Web.Library.Search;

/// <summary>Full-text search over the question bank's content.</summary>
internal sealed class BankSearch : IContentIndex
{
    private const float OwnQuestionBoost = 1.5f;

    /// <summary>How much of a page's score comes from its best passage.</summary>
    private const float PassageShare = 0.35f;

    /// <summary>A longer search describes a system, so one unfamiliar word says little about it.</summary>
    private const int MaxWordsInDesignName = 3;

    private readonly Lazy<ImmutableArray<SearchEntry>> _entries;
    private readonly Lazy<FrozenDictionary<string, SearchEntry>> _byId;
    private readonly Lazy<ILookup<string, SearchEntry>> _byTopic;
    private readonly Lazy<ILookup<string, string>> _synonyms;
    private readonly bool _buildsOnDemand;
    private readonly QuestionBank _bank;
    private volatile Lazy<(SearchIndex Pages, PassageIndex Passages)> _index;

    public BankSearch(QuestionBank bank, IConfiguration? configuration = null)
        : this(bank, () => SearchEntries.ListAll(bank))
    {
        _buildsOnDemand = configuration?.LoadsContentOnDemand() == true;
    }

    private BankSearch(QuestionBank bank, Func<ImmutableArray<SearchEntry>> listEntries)
    {
        var all = new Lazy<ImmutableArray<SearchEntry>>(listEntries);
        _entries = new(() => all.Value.RemoveAll(entry => entry.IsUnlisted));
        _byId = new(() => all.Value.Where(entry => entry.Id is not null)
            .DistinctBy(entry => entry.Id, StringComparer.Ordinal)
            .ToFrozenDictionary(entry => entry.Id!, StringComparer.Ordinal));
        _byTopic = new(() => Entries
            .SelectMany(ListTopicsAndParents, (entry, topic) => (entry, topic))
            .ToLookup(pair => pair.topic, pair => pair.entry, StringComparer.Ordinal));
        _synonyms = new(() => IndexSynonyms(bank.Synonyms));
        _bank = bank;
        _index = new(() => CreateIndex(beforeEntry: null));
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

    /// <summary>Builds the index with a callback before each entry, which may wait or throw.</summary>
    public void Build(Action beforeEntry)
    {
        // Outside the Lazy, because a request that waits for its lock would in turn keep the callback waiting.
        if (!IsReady)
        {
            _index = new(CreateIndex(beforeEntry));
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
            // Every topic's page lists its questions, so it shouldn't scan the bank.
            var entries = query.IsForOneTopic ? _byTopic.Value[query.Topic!] : Entries;
            return new SearchMatches([.. entries.Concat(own?.Entries ?? []).Where(query.Matches)], []);
        }

        var (hits, terms) = Score(query.Text);
        var forms = terms.Forms;
        var unmatched = terms.Unmatched.AsEnumerable();
        if (own is { Count: > 0 })
        {
            var (ownHits, ownTerms) = own.Score(query.Text);
            hits = hits.Concat(ownHits.Select(hit => (hit.Entry, hit.Score * OwnQuestionBoost)));
            forms = forms.Union(ownTerms.Forms);
            unmatched = unmatched.Intersect(ownTerms.Unmatched, StringComparer.Ordinal);
        }

        var asksForDesign = query.Text.StartsWith("design ", StringComparison.OrdinalIgnoreCase);
        var ranked = hits.OrderByDescending(hit => hit.Score).Select(hit => hit.Entry).ToList();
        return new SearchMatches([.. ranked.Where(query.Matches)], forms)
        {
            Unmatched = [.. unmatched],
            MissingDesign = asksForDesign ? FindMissingDesign(terms, ranked.FirstOrDefault()) : null,
        };
    }

    /// <summary>Finds the matches in one category, best first.</summary>
    public ImmutableArray<SearchEntry> Find(string text, SearchCategory category) =>
        Find(new SearchQuery { Text = text, Category = category }).Entries;

    /// <summary>A filter for <c>a/b</c> also matches the topic <c>a/b/c</c>.</summary>
    private static IEnumerable<string> ListTopicsAndParents(SearchEntry entry) => entry.Topics
        .Select(topic => topic.Split('/'))
        .SelectMany(parts => Enumerable.Range(1, parts.Length).Select(count => string.Join('/', parts[..count])))
        .Distinct(StringComparer.Ordinal);

    /// <summary>Maps each normalized term to the other terms in its groups.</summary>
    private static ILookup<string, string> IndexSynonyms(IEnumerable<string[]> groups)
    {
        var pairs =
            from names in groups
            let terms = names.Select(SearchAnalyzer.Normalize).Where(term => term.Length > 0).ToList()
            from term in terms
            from synonym in terms.Except([term], StringComparer.Ordinal)
            select (term, synonym);
        return pairs.ToLookup(pair => pair.term, pair => pair.synonym, StringComparer.Ordinal);
    }

    private (SearchIndex Pages, PassageIndex Passages) CreateIndex(Action? beforeEntry) => (
        new SearchIndex(Entries, topic => _bank.FindTopic(topic)?.Title ?? topic, beforeEntry),
        new PassageIndex(Entries, beforeEntry));

    /// <summary>Returns the system that the words name, if one of them occurs in no design. Otherwise null.</summary>
    private string? FindMissingDesign(SearchTerms terms, SearchEntry? best)
    {
        // A design that leads the results with one of the words in its title is probably the one that's meant.
        if (best is { Category: SearchCategory.Designs } && terms.HasAnyIn(best.Title))
        {
            return null;
        }

        var words = terms.ListSpecificWords().ToList();
        if (words.Count > MaxWordsInDesignName || HasDesign(terms) || words.TrueForAll(word => IsInDesign(word.Query)))
        {
            return null;
        }

        return string.Join(' ', words.Select(word => word.Word));

        bool IsInDesign(Query word) =>
            _index.Value.Pages.Search(word).Exists(hit => Entries[hit.Doc].Category == SearchCategory.Designs);
    }

    /// <summary>Determines whether the words name a design by its title or an alias.</summary>
    private bool HasDesign(SearchTerms terms) => Entries
        .Where(entry => entry.Category == SearchCategory.Designs)
        .Select(entry => entry.Names.Add(entry.Title))
        .Any(names => terms.AreAllIn(string.Join(' ', names)) || names.Any(terms.Include));

    private (IEnumerable<(SearchEntry Entry, float Score)> Hits, SearchTerms Terms) Score(string text)
    {
        var (pages, passages) = _index.Value;
        var terms = new SearchTerms(text, pages, _synonyms.Value);
        var query = terms.ToQuery();
        var bestPassages = passages.FindBest(query);
        var hits = pages.Search(query).Select(hit => AddPassage(hit.Doc, hit.Score));
        return (new SearchRanking(text, terms).Rescore(hits.OrderByDescending(hit => hit.Score)), terms);

        (SearchEntry Entry, float Score) AddPassage(int index, float score)
        {
            var entry = Entries[index];
            if (!bestPassages.TryGetValue(index, out var match))
            {
                // A typical best passage scores less than its page, so having none mustn't be an advantage.
                return (entry, float.Lerp(score, score / 2, PassageShare));
            }

            var names = entry.Category == SearchCategory.Designs ? entry.Names.Add(entry.Title) : [entry.Title];
            var asksForWholePage = names.Any(terms.AreAllIn);
            var result = asksForWholePage ? entry : entry with { BestPassage = match.Passage };
            return (result, float.Lerp(score, match.Score, PassageShare));
        }
    }
}

/// <summary>The results of a search.</summary>
/// <param name="Entries">The matches, best first.</param>
/// <param name="Forms">The stems to highlight.</param>
internal sealed record SearchMatches(ImmutableArray<SearchEntry> Entries, ImmutableHashSet<string> Forms)
{
    /// <summary>The guide that helps with a design that the bank lacks.</summary>
    public const string AnswerShapeId = SearchEntry.GuidePrefix + "technique/answer-shape";

    /// <summary>The system that the query asks to design, if no worked design mentions it.</summary>
    public string? MissingDesign { get; init; }

    /// <summary>Claims only what the index shows, because a design may exist under another name.</summary>
    public string? DesignNotice => MissingDesign is null ? null : $"No worked design mentions “{MissingDesign}”.";

    /// <summary>The query's words that occur nowhere.</summary>
    public ImmutableArray<string> Unmatched { get; init; } = [];

    /// <summary>Says which words occur nowhere, or is null if all of them occur.</summary>
    public string? Notice => Unmatched.IsEmpty
        ? null
        : $"Nothing matches {string.Join(" or ", Unmatched.Select(word => $"“{word}”"))}.";

    public SearchMatches Where(Func<SearchEntry, bool> predicate) =>
        this with { Entries = [.. Entries.Where(predicate)] };
}
