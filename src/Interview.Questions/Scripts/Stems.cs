using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Interview.Questions.Scripts;

/// <summary>Tokenizes and stems text.</summary>
public static partial class Stems
{
    /// <summary>The wildcard for intervening words in a phrase.</summary>
    public const string Gap = "…";

    /// <summary>The minimum number of letters that stemming leaves of a longer word.</summary>
    private const int MinStemLength = 3;

    /// <summary>The stems of the stop words. They still count when they're part of a phrase.</summary>
    public static FrozenSet<string> StopWords { get; } = Extract("""
        a an the is are was were be been it its this that these those i i'm i'll i'd we we'd you you'd he she they them
        me us my our your their of in on for with at by from as and or but so if then to do does did done don't have
        has had will would should could can may might must shall need want let lets ok okay please just also there here
        any some like get gets got going gonna really think sure say mean well hey hi um yeah yes about what whats
        which how expect support handle design system worry care important matter consider deal allow usually normally
        exactly actually basically anticipate acceptable long assume possible able ever roughly total way problem issue
        disaster bad big fine target goal requirement constraint necessary required include number thing i've we've
        isn't aren't can't won't doesn't didn't wouldn't too very much kind currently typically
        """).ToFrozenSet(StringComparer.Ordinal);

    /// <summary>The stems of a text, in order.</summary>
    public static string[] Extract(string text) => [.. SplitWords(text).Select(Stem)];

    /// <summary>
    /// Splits text into lowercase words without apostrophes: "What's" is "what", and 99.9 stays whole.
    /// </summary>
    public static string[] SplitWords(string text) =>
    [
        .. Word.Matches(text.ToLowerInvariant().Replace('’', '\''))
            .Select(match => RemoveSuffix(match.Value, "'s", minStemLength: 1))
            .Select(word => word.Replace("'", "", StringComparison.Ordinal)),
    ];

    /// <summary>Returns a word's stem, which is the same for "delete", "deleted", and "deleting".</summary>
    public static string Stem(string word)
    {
        if (word.Length <= MinStemLength || char.IsAsciiDigit(word[0]))
        {
            return word;
        }

        word = RemovePlural(word);
        var verbSuffix = word.EndsWith("ing", StringComparison.Ordinal) ? "ing" : "ed";
        word = RemoveSuffix(word, verbSuffix, MinStemLength);
        if (EndsWithDoubledConsonant(word))
        {
            word = word[..^1];
        }

        if (word.Length > MinStemLength && word.EndsWith('y'))
        {
            return $"{word[..^1]}i";
        }

        return RemoveSuffix(word, "e", MinStemLength);
    }

    private static string RemovePlural(string word)
    {
        if (word.Length >= 5 && word.EndsWith("ies", StringComparison.Ordinal))
        {
            return $"{word[..^3]}y";
        }

        // Words such as "class", "status", and "analysis" aren't plurals.
        var isPlural = word.EndsWith('s') && word[^2] is not ('s' or 'u' or 'i');
        return isPlural ? word[..^1] : word;
    }

    /// <summary>Detects an ending like that of "dropp". The "ll" of "call" and the "ss" of "miss" stay.</summary>
    private static bool EndsWithDoubledConsonant(string word) =>
        word.Length > MinStemLength && word[^1] == word[^2] && !"aeiouls".Contains(word[^1]);

    private static string RemoveSuffix(string word, string suffix, int minStemLength)
    {
        var stemLength = word.Length - suffix.Length;
        var canRemove = stemLength >= minStemLength && word.EndsWith(suffix, StringComparison.Ordinal);
        return canRemove ? word[..stemLength] : word;
    }

    [GeneratedRegex(@"…|[0-9]+([.,:][0-9]+)*|[a-z][a-z0-9]*('[a-z]+)?", RegexOptions.ExplicitCapture, 5000)]
    public static partial Regex Word { get; }
}
