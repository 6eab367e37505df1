using System.Collections.Immutable;
using Lucene.Net.Documents;
using Lucene.Net.Index;
using Lucene.Net.Search;
using Lucene.Net.Store;
using Lucene.Net.Util;

namespace Interview.Web.Library.Search;

/// <summary>An in-memory index of which entries contain which words. It stores no text.</summary>
internal sealed class SearchIndex
{
    private const string NameField = "name";
    private const string BodyField = "text";
    private const float NameWeight = 3;

    // Nobody types more, and each unknown word costs a walk through all words.
    private const int MaxWords = 10;

    private readonly IndexSearcher _searcher;

    private SearchIndex(IndexSearcher searcher)
    {
        _searcher = searcher;
    }

    /// <summary>Reads all words of some entries.</summary>
    /// <param name="entries">The entries.</param>
    /// <param name="topicTitle">Gives the title of a topic, whose words count as the entry's own.</param>
    public static SearchIndex Of(ImmutableArray<SearchEntry> entries, Func<string, string> topicTitle)
    {
        var directory = new RAMDirectory();
        // This way of merging keeps the order, so that the number of a document is that of its entry.
        var settings = new IndexWriterConfig(LuceneVersion.LUCENE_48, SearchAnalyzer.Instance)
        {
            MergePolicy = new LogDocMergePolicy(),
        };
        using (var writer = new IndexWriter(directory, settings))
        {
            var kept = new FieldType(TextField.TYPE_NOT_STORED) { IndexOptions = IndexOptions.DOCS_AND_FREQS };
            foreach (var entry in entries)
            {
                string[] names = [entry.Title, .. entry.Names, .. entry.Topics.Select(topicTitle)];
                writer.AddDocument(
                [
                    new Field(NameField, string.Join('\n', names), kept),
                    new Field(BodyField, string.Join('\n', entry.Texts()), kept),
                ]);
            }

            writer.ForceMerge(1);
        }

        return new SearchIndex(new IndexSearcher(DirectoryReader.Open(directory)));
    }

    /// <summary>Finds the indexes of entries that contain every word of a text, or close matches.</summary>
    public WordMatch MatchAll(string text) => Match(text, Occur.MUST, wide: false);

    /// <summary>Finds the indexes of entries that contain any word of a text, or loose matches.</summary>
    public WordMatch MatchAny(string text) => Match(text, Occur.SHOULD, wide: true);

    private WordMatch Match(string text, Occur occur, bool wide)
    {
        var query = new BooleanQuery();
        var words = SearchAnalyzer.Tokenize(text).DistinctBy(word => word.Stem, StringComparer.Ordinal);
        foreach (var word in words.Take(MaxWords))
        {
            var inName = BuildWordQuery(word, NameField, wide);
            inName.Boost = NameWeight;
            query.Add(new DisjunctionMaxQuery([inName, BuildWordQuery(word, BodyField, wide)], 0.1f), occur);
        }

        var terms = new HashSet<Term>();
        var rewritten = _searcher.Rewrite(query);
        rewritten.ExtractTerms(terms);
        var found = _searcher.Search(rewritten, Math.Max(1, _searcher.IndexReader.MaxDoc));
        return new WordMatch(
            [.. found.ScoreDocs.Select(hit => hit.Doc)],
            terms.Select(term => term.Text).ToImmutableHashSet(StringComparer.Ordinal));
    }

    /// <summary>A word that's in the bank is taken literally. Any other may be a typo.</summary>
    private Query BuildWordQuery(SearchToken word, string field, bool wide)
    {
        var isKnown = _searcher.IndexReader.DocFreq(new Term(NameField, word.Stem)) > 0
            || _searcher.IndexReader.DocFreq(new Term(BodyField, word.Stem)) > 0;
        return isKnown || word.Written.Length < 4
            ? new TermQuery(new Term(field, word.Stem))
            : new FuzzyQuery(new Term(field, word.Written), wide || word.Written.Length > 7 ? 2 : 1, prefixLength: 1);
    }
}

/// <summary>What an index found.</summary>
/// <param name="Entries">The numbers of the entries, the best first.</param>
/// <param name="Forms">The forms of the words that were found in them.</param>
internal sealed record WordMatch(ImmutableArray<int> Entries, ImmutableHashSet<string> Forms);
