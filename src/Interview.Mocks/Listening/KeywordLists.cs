using System.Collections.Frozen;
using System.Text.RegularExpressions;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Listening;

/// <summary>
/// Distinguishes keyword lists from shorthand. Even terse notes link their terms with a preposition, verb, or arrow.
/// </summary>
internal static partial class KeywordLists
{
    /// <summary>Anything shorter may be a brief answer to a question.</summary>
    public const int MinWords = 5;

    private const int MaxWordsPerLink = 12;
    private const int MinBareItems = 4;
    private const double MinBareShare = 0.65;

    private static readonly FrozenSet<string> LinkingWords = Stems.Extract("""
        the an is are was be has have do does can could will would should may must it its they their them that this
        i i'd i'll we we'd we'll you our of in on at to for from by with w via per into onto over under through across
        between behind within without before after until if when then so because but than as each every only not no
        don't doesn't can't won't isn't never how what which who why any about
        use keep put add get go give take make let send return hold need run serve handle prevent allow enable ensure
        avoid reduce stop mean become contain call pick create generate assign track fetch save remove reject
        apply choose provide support require maintain receive decide compare find show see know fit live stay bypass
        """).ToFrozenSet(StringComparer.Ordinal);

    /// <summary>Terms that are nouns in a list, but verbs in this form.</summary>
    private static readonly FrozenSet<string> InflectedVerbs = Stems.SplitWords("""
        stores reads writes checks counts updates pushes pulls polls caches expires owns uploads downloads splits merges
        """).ToFrozenSet(StringComparer.Ordinal);

    public static bool IsMatch(Utterance text)
    {
        if (text.Length < MinWords)
        {
            return false;
        }

        var links = ItemSeparator.Split(text.Text).Where(item => Stems.Word.IsMatch(item)).Select(CountLinks).ToList();
        var bareItems = links.Count(count => count == 0);
        var hasFewLinks = links.Sum() * MaxWordsPerLink < text.Length;
        var isMostlyBare = bareItems >= MinBareItems && bareItems >= links.Count * MinBareShare;
        return hasFewLinks || isMostlyBare;
    }

    private static int CountLinks(string item) => LinkingSymbol.Count(item)
        + Stems.SplitWords(item)
            .Count(word => InflectedVerbs.Contains(word) || LinkingWords.Contains(Stems.Stem(word)));

    [GeneratedRegex(@"[,.]\s|,(?![0-9])|[;\n]", RegexOptions.None, 1000)]
    private static partial Regex ItemSeparator { get; }

    /// <summary>Arrows, labels, arithmetic, quantities, questions, adverbs, and the article "a".</summary>
    [GeneratedRegex(
        @"[→=<>×^~?(|]|:\s|\w [-–—] |/(s|sec|day)\b|^\s*[0-9]|\b[Aa] |[a-z]{3}ly\b",
        RegexOptions.ExplicitCapture,
        1000)]
    private static partial Regex LinkingSymbol { get; }
}
