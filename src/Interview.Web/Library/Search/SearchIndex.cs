using System.Collections.Immutable;
using Lucene.Net.Documents;
using Lucene.Net.Index;
using Lucene.Net.Search;
using Lucene.Net.Search.Similarities;
using Lucene.Net.Store;
using Lucene.Net.Util;

namespace Interview.Web.Library.Search;

/// <summary>An in-memory Lucene index of entries. It stores no text.</summary>
internal sealed class SearchIndex
{
    public const string TitleField = "title";
    public const string AliasField = "alias";
    public const string SummaryField = "summary";

    /// <summary>All of an entry's text, including that of the other fields.</summary>
    public const string TextField = "text";

    /// <summary>The title and each alias as a single term.</summary>
    public const string NameField = "name";

    /// <summary>The title and aliases of an entry that's named for its subject.</summary>
    private const string SubjectField = "subject";

    private const int MinLengthToComplete = 3;
    private const int MinLengthForOneEdit = 4;
    private const int MinLengthForTwoEdits = 8;

    private static readonly FieldType Analyzed = Lucene.Net.Documents.TextField.TYPE_NOT_STORED;
    private static readonly FieldType AnalyzedWithoutLength = new(Analyzed) { OmitNorms = true };

    private readonly IndexSearcher _searcher;

    public SearchIndex(ImmutableArray<SearchEntry> entries, Func<string, string> getTopicTitle, Action? beforeEntry)
    {
        var directory = new RAMDirectory();
        var settings = new IndexWriterConfig(LuceneVersion.LUCENE_48, SearchAnalyzer.Instance)
        {
            // This policy keeps the order, so a document's number is its entry's index.
            MergePolicy = new LogDocMergePolicy { NoCFSRatio = 0 },
            // Otherwise, the merge would rewrite even a single segment, just to unpack it.
            UseCompoundFile = false,
            Similarity = new TermFrequencySimilarity(),
        };
        using (var writer = new IndexWriter(directory, settings))
        {
            foreach (var entry in entries)
            {
                beforeEntry?.Invoke();
                writer.AddDocument(ListFields(entry, getTopicTitle));
            }

            writer.ForceMerge(1);
        }

        _searcher = new IndexSearcher(DirectoryReader.Open(directory)) { Similarity = settings.Similarity };
    }

    private int Count => _searcher.IndexReader.MaxDoc;

    /// <summary>Finds all matches, unsorted. Lucene's own ranking would allocate a slot for every entry.</summary>
    public List<(int Doc, float Score)> Search(Query query)
    {
        var hits = new List<(int, float)>();
        Scorer? scorer = null;
        _searcher.Search(query, Collector.NewAnonymous(
            setScorer: current => scorer = current,
            collect: doc => hits.Add((doc, scorer!.GetScore())),
            setNextReader: _ => { }, // there's only one segment
            acceptsDocsOutOfOrder: () => false));
        return hits;
    }

    /// <summary>The number of entries that contain a term.</summary>
    public int CountEntries(string term) => _searcher.IndexReader.DocFreq(new Term(TextField, term));

    /// <summary>The number of entries with a term in their title.</summary>
    public int CountTitles(string term) => _searcher.IndexReader.DocFreq(new Term(TitleField, term));

    /// <summary>Whether a term is in the name of a guide, lookup, design, or glossary term.</summary>
    public bool IsSubject(string term) => _searcher.IndexReader.DocFreq(new Term(SubjectField, term)) > 0;

    /// <summary>The inverse document frequency: how much a term tells entries apart.</summary>
    public float GetIdf(string term) => MathF.Log(1 + (Count / (CountEntries(term) + 1f)));

    public string? Complete(string word) =>
        word.Length >= MinLengthToComplete ? FindMostCommon(new PrefixQuery(new Term(TextField, word))) : null;

    /// <summary>Completes or corrects an unknown word to the most common indexed match, or returns null.</summary>
    public string? Correct(string word)
    {
        var term = new Term(TextField, word);
        var match = Complete(word);
        if (match is null && word.Length >= MinLengthForOneEdit)
        {
            match = FindMostCommon(new FuzzyQuery(term, maxEdits: 1, prefixLength: 1));
        }

        if (match is null && word.Length >= MinLengthForTwoEdits)
        {
            match = FindMostCommon(new FuzzyQuery(term, maxEdits: 2, prefixLength: 1));
        }

        return match;
    }

    private static List<Field> ListFields(SearchEntry entry, Func<string, string> getTopicTitle)
    {
        var aliases = string.Join('\n', entry.Names);
        var summary = string.Join('\n', entry.Summaries().Concat(entry.Topics.Select(getTopicTitle)));
        var text = string.Join('\n', [entry.Title, aliases, summary, .. entry.Texts(), .. entry.HiddenTexts()]);
        var names = entry.Question is null ? entry.Names.Add(entry.Title) : [entry.Title];
        var subject = IsNamedForSubject(entry) ? $"{entry.Title}\n{aliases}" : "";
        return
        [
            new Field(TitleField, entry.Title, Analyzed),
            new Field(AliasField, aliases, AnalyzedWithoutLength),
            new Field(SubjectField, subject, AnalyzedWithoutLength),
            new Field(SummaryField, summary, AnalyzedWithoutLength),
            new Field(TextField, text, Analyzed),
            .. names.Where(name => name.Length <= SearchQuery.MaxTextLength)
                .Select(name => new StringField(NameField, SearchAnalyzer.Normalize(name), Field.Store.NO)),
        ];
    }

    /// <summary>Questions and scenarios are named for a situation, so their titles can have any word.</summary>
    private static bool IsNamedForSubject(SearchEntry entry) => entry.Category
        is SearchCategory.Guides or SearchCategory.Lookups or SearchCategory.Designs or SearchCategory.Glossary;

    private string? FindMostCommon(MultiTermQuery query)
    {
        var terms = new HashSet<Term>();
        query.MultiTermRewriteMethod =
            new MultiTermQuery.TopTermsScoringBooleanQueryRewrite(FuzzyQuery.DefaultMaxExpansions);
        _searcher.Rewrite(query).ExtractTerms(terms);
        return terms.Select(term => term.Text).Order(StringComparer.Ordinal).MaxBy(CountEntries);
    }

    /// <summary>
    /// BM25 without its IDF per field, which overrates a common word that's rare in titles. Queries use
    /// <see cref="GetIdf"/> instead. Length counts for little, since the long pages are the ones that teach.
    /// </summary>
    private sealed class TermFrequencySimilarity() : BM25Similarity(k1: 1.0f, b: 0.2f)
    {
        /// <summary>An entry with more of the words ranks higher.</summary>
        public override float Coord(int overlap, int maxOverlap) => (overlap + 1f) / (maxOverlap + 1);

        protected override float Idf(long docFreq, long numDocs) => 1;
    }
}
