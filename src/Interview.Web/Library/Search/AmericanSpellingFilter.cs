using System.Text.RegularExpressions;
using Lucene.Net.Analysis;
using Lucene.Net.Analysis.TokenAttributes;

namespace Interview.Web.Library.Search;

/// <summary>Rewrites the British endings -ise and -our as -ize and -or.</summary>
internal sealed partial class AmericanSpellingFilter : TokenFilter
{
    private readonly ICharTermAttribute _term;

    public AmericanSpellingFilter(TokenStream input)
        : base(input)
    {
        _term = AddAttribute<ICharTermAttribute>();
    }

    /// <summary>The current word, before any later filter changes it.</summary>
    public string Word { get; private set; } = "";

    [GeneratedRegex("(?<=...)is(?=(e|ed|es|ers?|ing|able|ability|ations?)$)", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex BritishIseRegex { get; }

    [GeneratedRegex("(?<=...)our(?=(s|ed|ing|al)?$)", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex BritishOurRegex { get; }

    /// <inheritdoc/>
    public override bool IncrementToken()
    {
        if (!m_input.IncrementToken())
        {
            return false;
        }

        // Few words contain "is" or "our", so most need no regex.
        Word = _term.ToString();
        if (Word.Contains("is", StringComparison.Ordinal) || Word.Contains("our", StringComparison.Ordinal))
        {
            Word = BritishOurRegex.Replace(BritishIseRegex.Replace(Word, "iz"), "or");
            _term.Length = 0;
            _term.Append(Word);
        }

        return true;
    }
}
