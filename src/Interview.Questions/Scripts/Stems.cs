using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Interview.Questions.Scripts;

/// <summary>Tokenizes and stems text.</summary>
internal static partial class Stems
{
    /// <summary>The wildcard for intervening words in a phrase.</summary>
    public const string Gap = "…";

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
            .Select(match => Without(match.Value, "'s", 1).Replace("'", "", StringComparison.Ordinal)),
    ];

    /// <summary>Returns a word's stem, which is the same for "delete", "deleted", and "deleting".</summary>
    public static string Stem(string word)
    {
        if (word.Length < 4 || char.IsAsciiDigit(word[0]))
        {
            return word;
        }

        if (word is [_, _, .., 'i', 'e', 's'])
        {
            word = $"{word[..^3]}y";
        }

        if (word is [.., not ('s' or 'u' or 'i'), 's'])
        {
            word = word[..^1];
        }

        word = Without(word, word.EndsWith("ing", StringComparison.Ordinal) ? "ing" : "ed", 3);
        var isDoubled = word is [_, _, .., var previous, var last] && previous == last && !"aeiouls".Contains(previous);
        if (isDoubled)
        {
            word = word[..^1];
        }

        return word is [_, _, _, .., 'y'] ? $"{word[..^1]}i" : Without(word, "e", 3);
    }

    private static string Without(string word, string ending, int rest) =>
        word.Length >= ending.Length + rest && word.EndsWith(ending, StringComparison.Ordinal)
            ? word[..^ending.Length]
            : word;

    [GeneratedRegex(@"…|[0-9]+([.,:][0-9]+)*|[a-z][a-z0-9]*('[a-z]+)?", RegexOptions.ExplicitCapture, 5000)]
    public static partial Regex Word { get; }
}
