using System.Text.RegularExpressions;

namespace Interview.Exchange.Items;

/// <summary>Finds text that refers to an option by its position, which shuffling would make false.</summary>
/// <remarks>A false match is cheap: the options only stay in their author's order.</remarks>
public static partial class OptionReferences
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
        | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking;

    private const string Position = @"\(?([a-i1-9]|ii|iii|iv|1st|2nd|3rd|4th|first|second|third|fourth|last)\)?";
    private const string Noun = "(option|choice|answer|alternative)s?";

    /// <summary>Determines whether any of the texts depends on the order of the options.</summary>
    /// <param name="otherTexts">The prompt, feedback, and explanation.</param>
    public static bool Any(IEnumerable<string> options, IEnumerable<string> otherTexts) =>
        options.Any(text => OptionRegex().IsMatch(RemoveMarkup(text)))
        || options.Concat(otherTexts).Any(text => ProseRegex().IsMatch(RemoveMarkup(text)));

    private static string RemoveMarkup(string text) => string.Concat(text.Split('*', '`', '"', '\\')).Trim();

    [GeneratedRegex(
        @"\b(all|none|both|neither|either|any|one|two)( of)?( the)? (above|below|mentioned|preceding|previous)\b"
            + @"|\bthe above\b|^(all|none|both|neither|any) of (these|them|those|the following)\W*$"
            + @"|^(both|neither)\W*$|^(only |both )?the (former|latter|(first|last) (two|three))\b"
            + $@"|^((both|only|either|neither|the) )*{Position}((, |,? (and|or|nor|but not) | ?& ?)(the )?{Position})+"
            + @"( (only|both|above)| (are|is) \w+( \w+)?)?\W*$|^[a-i]( ?[,+] ?[a-i])+$"
            + @"|^((only|same as) \(?[a-i]|\(?[a-i]\)? only)\W*$|^(same as|like) \(?(?-i:[A-I])\b",
        Options)]
    private static partial Regex OptionRegex();

    [GeneratedRegex(
        $@"\b{Noun} (#?[1-9]\b|\([a-i]\)|[b-h]\b|(is )?(?-i:[A-H])\b|above)"
            + $@"|\b(first|second|third|fourth|last|previous)( two| three)? {Noun}\b"
            + @"|\b(?-i:[A-H])\)? (is|are) (correct|incorrect|right|wrong)\b",
        Options)]
    private static partial Regex ProseRegex();
}
