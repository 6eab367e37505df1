using Lucene.Net.Analysis;
using Lucene.Net.Analysis.Core;
using Lucene.Net.Analysis.En;
using Lucene.Net.Analysis.Standard;
using Lucene.Net.Analysis.TokenAttributes;
using Lucene.Net.Analysis.Util;
using Lucene.Net.Util;

namespace Interview.Web.Library.Search;

/// <summary>
/// Tokenizes English, treating a word's inflections and its British and American spellings as the same.
/// </summary>
internal sealed class SearchAnalyzer : Analyzer
{
    private const LuceneVersion Version = LuceneVersion.LUCENE_48;

    /// <summary>Words that every text has, and those that questions use to start or compare.</summary>
    private static readonly CharArraySet StopWords = new(
        Version,
        [
            .. StopAnalyzer.ENGLISH_STOP_WORDS_SET,
            "what", "which", "how", "why", "when", "who", "where", "does", "do", "your", "vs", "versus",
        ],
        ignoreCase: false);

    private SearchAnalyzer()
    {
    }

    /// <summary>The single, thread-safe instance.</summary>
    public static SearchAnalyzer Instance { get; } = new();

    /// <summary>Reduces a name to its stems, separated by spaces.</summary>
    public static string Normalize(string text) => string.Join(' ', Tokenize(text).Select(word => word.Stem));

    /// <summary>Gets a text's words in order, without stop words.</summary>
    public static List<SearchToken> Tokenize(string text)
    {
        using var tokens = Instance.GetTokenStream("", text);
        var term = tokens.AddAttribute<ICharTermAttribute>();
        var offsets = tokens.AddAttribute<IOffsetAttribute>();
        var words = new List<SearchToken>();
        tokens.Reset();
        while (tokens.IncrementToken())
        {
            // If the stem differs from the word, it follows at the same position.
            if (words is [.., var last] && last.Start == offsets.StartOffset)
            {
                words[^1] = last with { Stem = term.ToString() };
            }
            else
            {
                words.Add(new SearchToken(term.ToString(), term.ToString(), offsets.StartOffset, offsets.EndOffset));
            }
        }

        tokens.End();
        return words;
    }

    /// <inheritdoc/>
    protected override TokenStreamComponents CreateComponents(string fieldName, TextReader reader)
    {
        var tokens = new StandardTokenizer(Version, reader);
        TokenStream words = new LowerCaseFilter(Version, new EnglishPossessiveFilter(Version, tokens));
        words = new StopFilter(Version, words, StopWords);
        return new TokenStreamComponents(tokens, new WordAndStemFilter(new AmericanSpellingFilter(words)));
    }
}

/// <summary>A word in a text.</summary>
/// <param name="Written">The word as written, in lowercase.</param>
/// <param name="Stem">The stem shared by the word's inflections.</param>
/// <param name="Start">The start offset in the text.</param>
/// <param name="End">The exclusive end offset.</param>
internal readonly record struct SearchToken(string Written, string Stem, int Start, int End);
