using System.Text.RegularExpressions;
using Interview.Questions.Scripts;
using Interview.Questions.Scripts.Matching;

namespace Interview.Mocks.Listening;

/// <summary>Reduces text to stems that ignore typos, British spelling, camel case, and the choice of synonym.</summary>
internal sealed partial class WordNormalizer
{
    private readonly Lexicon _lexicon;
    private readonly Vocabulary _spelling;
    private readonly HashSet<string> _knownStems;

    /// <summary>Typos are corrected toward the words in the lexicon and the reference texts.</summary>
    public WordNormalizer(Lexicon lexicon, IEnumerable<string> referenceTexts)
    {
        string[] texts = [.. referenceTexts, .. lexicon.Terms];
        _lexicon = lexicon;
        _spelling = new Vocabulary(texts, [], lexicon.Vectors);
        _knownStems = texts.SelectMany(Stems.Extract).ToHashSet(StringComparer.Ordinal);
    }

    public string[] Normalize(string text)
    {
        var spaced = CamelCaseWord.Replace(text, word => SplitCamelCaseIfUnknown(word.Value));
        return _lexicon.ReplaceSynonyms(Array.ConvertAll(Stems.SplitWords(spaced), GetStem));
    }

    private string SplitCamelCaseIfUnknown(string word)
    {
        var isKnown = Stems.Extract(word).All(_knownStems.Contains);
        return isKnown ? word : CaseBoundary.Replace(word, " ");
    }

    private string GetStem(string word)
    {
        if (Negative.IsMatch(word))
        {
            return SpokenWord.Not;
        }

        var stem = Stems.Stem(word);
        if (_knownStems.TryGetValue(stem, out var known))
        {
            return known;
        }

        var american = BritishIse.Replace(BritishOur.Replace(word, "or"), "iz");
        return Stems.Stem(_spelling.CorrectTypos(american));
    }

    [GeneratedRegex(
        "^(no|not|never|cannot|neither|nor|(do|does|did|is|are|was|has|have|ca|wo|would|should|could|must|need)nt)$",
        RegexOptions.ExplicitCapture,
        1000)]
    private static partial Regex Negative { get; }

    [GeneratedRegex(@"\b[A-Z]?[a-z0-9]{2,}[A-Z]\w*", RegexOptions.None, 1000)]
    private static partial Regex CamelCaseWord { get; }

    [GeneratedRegex("(?<=[a-z0-9])(?=[A-Z])", RegexOptions.None, 1000)]
    private static partial Regex CaseBoundary { get; }

    [GeneratedRegex("(?<=..[lmnrt])is(?=(e[dsr]?|ing|able|ability|ations?)$)", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex BritishIse { get; }

    [GeneratedRegex("(?<=...)our(?=(s|ed|ing)?$)", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex BritishOur { get; }
}
