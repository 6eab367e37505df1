using System.Globalization;
using System.Text.RegularExpressions;

namespace Interview.Exchange.Spreadsheets;

/// <summary>Finds the options that an answer such as "B", "1,3", or "A lease" refers to.</summary>
internal static partial class AnswerKey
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
    public static int[]? Parse(string key, List<string> options, KeyStyle style)
    {
        var indexes = style switch
        {
            KeyStyle.Text when FindText(key, options) is >= 0 and var index => [index],
            KeyStyle.Text => key.Split([',', ';', '|', '\n']).Select(part => FindText(part.Trim(), options)),
            KeyStyle.Letter => ParseLetters(key, options),
            _ => Split(key).Select(part => ParseNumber(part) - (style == KeyStyle.OneBased ? 1 : 0)),
        };
        int[] found = [.. indexes.Distinct().Order()];
        return found.Length > 0 && found.All(index => options.ElementAtOrDefault(index) is [_, ..]) ? found : null;
    }

    /// <summary>Removes "A)", "B)", and so on if every option has its letter, because options get shuffled.</summary>
    public static List<string> RemoveLetters(List<string> options) =>
        options.Index().All(option => option.Item.Length == 0 || GetLetter(option.Item) == option.Index)
            ? options.ConvertAll(option => LetteredRegex().Replace(option, "${text}"))
            : options;

    private static int FindText(string key, List<string> options) => options.IndexOf(key) is >= 0 and var exact
        ? exact
        : RemoveLetters(options).FindIndex(option => option.Equals(key, StringComparison.OrdinalIgnoreCase));

    private static IEnumerable<int> ParseLetters(string key, List<string> options)
    {
        var parts = Split(key);
        var isRun = parts is [var run] && run.All(char.IsAsciiLetterUpper) && run.Distinct().Order().SequenceEqual(run);
        if (isRun || parts.All(part => part.Length == 1))
        {
            return string.Concat(parts).Select(letter => char.ToUpperInvariant(letter) - 'A');
        }

        // "B) A lease" must neither contradict itself nor go on to a second option.
        var text = LetteredRegex().Match(key).Groups["text"].Value;
        var named = FindText(text, options);
        return named == GetLetter(key) || (named < 0 && !AnotherLetterRegex().IsMatch(text)) ? [GetLetter(key)] : [];
    }

    private static int GetLetter(string text) => LetteredRegex().Match(text).Groups["letter"].Value is [var letter]
        ? char.ToUpperInvariant(letter) - 'A'
        : -1;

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
