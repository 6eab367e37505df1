using System.Text.RegularExpressions;
using Interview.Architecture.Tests;
using Interview.Web.Library.Search;
using Lucene.Net.Analysis;
using Lucene.Net.Analysis.En;
using Lucene.Net.Analysis.Miscellaneous;
using Lucene.Net.Analysis.Pattern;
using Lucene.Net.Analysis.Standard;
using Lucene.Net.Analysis.TokenAttributes;
using Lucene.Net.Util;

namespace Interview.Web.UnitTests.Library.Search;

public sealed class SearchTokenTests
{
    [Fact]
    [Trait("Category", "Sampled")]
    public void Our_filters_give_the_same_tokens_as_those_of_Lucene()
    {
        var text = string.Join('\n', Sweep.Sample(ShippedContent.Bank.Guides).Select(guide => guide.Text))
            + " linearisable behaviours colourised rise hour";
        var american = Replace(
            Replace(Split(text), "(?<=...)is(?=(e|ed|es|ers?|ing|able|ability|ations?)$)", "iz"),
            "(?<=...)our(?=(s|ed|ing|al)?$)",
            "or");
        using var expected = new RemoveDuplicatesTokenFilter(new PorterStemFilter(new KeywordRepeatFilter(american)));
        using var actual = new WordAndStemFilter(new AmericanSpellingFilter(Split(text)));

        Assert.Equal(ListTokens(expected), ListTokens(actual));
    }

    private static StandardTokenizer Split(string text) => new(LuceneVersion.LUCENE_48, new StringReader(text));

    private static PatternReplaceFilter Replace(TokenStream words, string pattern, string replacement) =>
        new(words, new Regex(pattern, RegexOptions.ExplicitCapture, TimeSpan.FromSeconds(10)), replacement, all: false);

    private static List<string> ListTokens(TokenStream stream)
    {
        var term = stream.AddAttribute<ICharTermAttribute>();
        var position = stream.AddAttribute<IPositionIncrementAttribute>();
        var offset = stream.AddAttribute<IOffsetAttribute>();
        var tokens = new List<string>();
        stream.Reset();
        while (stream.IncrementToken())
        {
            tokens.Add($"{term} {position.PositionIncrement} {offset.StartOffset} {offset.EndOffset}");
        }

        return tokens;
    }
}
