using System.Globalization;
using System.Text.RegularExpressions;

namespace Interview.Exchange.Spreadsheets;

/// <summary>Finds the options that an answer such as "B", "1,3", or "A lease" refers to.</summary>
public static partial class AnswerKey
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
        | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking;

    public static string Describe(KeyStyle style) => style switch
    {
        KeyStyle.Letter => "letters (A is the first option)",
        KeyStyle.Text => "the text of an option",
        KeyStyle.OneBased => "numbers (1 is the first option)",
        _ => "numbers (0 is the first option)",
    };

    /// <summary>Returns the indexes of the correct options, or null if the key doesn't fit this style.</summary>
    internal static int[]? Parse(string key, List<string> options, KeyStyle style)
    {
        var indexes = style switch
        {
            KeyStyle.Text => ParseTexts(key, options),
            KeyStyle.Letter => ParseLetters(key, options),
            KeyStyle.OneBased => Split(key).Select(part => ParseNumber(part) - 1),
            _ => Split(key).Select(ParseNumber),
        };
        int[] found = [.. indexes.Distinct().Order()];
        var areAllOptions = found.All(index => !string.IsNullOrEmpty(options.ElementAtOrDefault(index)));
        return found.Length > 0 && areAllOptions ? found : null;
    }

    /// <summary>Removes "A)", "B)", and so on if every option has its letter, because options get shuffled.</summary>
    internal static List<string> RemoveLetters(List<string> options)
    {
        var areLettered = options.Index()
            .All(option => option.Item.Length == 0 || GetLetter(option.Item) == option.Index);
        return areLettered ? options.ConvertAll(option => LetteredRegex().Replace(option, "${text}")) : options;
    }

    private static IEnumerable<int> ParseTexts(string key, List<string> options)
    {
        var index = FindText(key, options);
        if (index >= 0)
        {
            return [index];
        }

        return key.Split([',', ';', '|', '\n']).Select(part => FindText(part.Trim(), options));
    }

    private static int FindText(string key, List<string> options)
    {
        var exact = options.IndexOf(key);
        if (exact >= 0)
        {
            return exact;
        }

        return RemoveLetters(options).FindIndex(option => option.Equals(key, StringComparison.OrdinalIgnoreCase));
    }

    private static IEnumerable<int> ParseLetters(string key, List<string> options)
    {
        var parts = Split(key);
        var isAscendingCapitals = parts is [var word]
            && word.All(char.IsAsciiLetterUpper)
            && word.Distinct().Order().SequenceEqual(word);
        if (isAscendingCapitals || parts.All(part => part.Length == 1))
        {
            return string.Concat(parts).Select(letter => char.ToUpperInvariant(letter) - 'A');
        }

        // "B) A lease" must neither contradict itself nor go on to a second option.
        var text = LetteredRegex().Match(key).Groups["text"].Value;
        var indexByText = FindText(text, options);
        var indexByLetter = GetLetter(key);
        var isConsistent = indexByText == indexByLetter || (indexByText < 0 && !AnotherLetterRegex().IsMatch(text));
        return isConsistent ? [indexByLetter] : [];
    }

    private static int GetLetter(string text)
    {
        var letter = LetteredRegex().Match(text).Groups["letter"];
        return letter.Success ? char.ToUpperInvariant(letter.Value[0]) - 'A' : -1;
    }

    private static int ParseNumber(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : -1;

    private static string[] Split(string key) =>
        SeparatorRegex().Replace(key, " ").Split(' ', StringSplitOptions.RemoveEmptyEntries);

    [GeneratedRegex(@"option|choice|answer|\band\b|\.0*$|[\s,;|&_()\[\]'""`]", Options)]
    private static partial Regex SeparatorRegex();

    [GeneratedRegex(@"^\(?(?<letter>[a-i])(\)|[.:]\s|\s[-–—:]\s)\s*(?<text>\S.*)", Options)]
    private static partial Regex LetteredRegex();

    [GeneratedRegex(@"[\s,;]\(?[b-i][.)]\s", Options)]
    private static partial Regex AnotherLetterRegex();
}
