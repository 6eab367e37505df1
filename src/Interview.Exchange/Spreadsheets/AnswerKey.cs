using System.Globalization;
using System.Text.RegularExpressions;

namespace Interview.Exchange.Spreadsheets;

/// <summary>Finds the options that an answer such as "B", "1,3", or "A lease" refers to.</summary>
public static partial class AnswerKey
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
        | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking;

    internal const string NotRead = "This key names no option";
    internal const string PartlyRead = "Only the start of this key names an option";

    public static string Describe(KeyStyle style) => style switch
    {
        KeyStyle.Letter => "letters (A is the first option)",
        KeyStyle.Text => "the text of an option",
        KeyStyle.OneBased => "numbers (1 is the first option)",
        _ => "numbers (0 is the first option)",
    };

    /// <summary>Returns the indexes of the correct options, or null unless the whole key fits this style.</summary>
    internal static int[]? Parse(string key, List<string> options, KeyStyle style) =>
        Read(key, options, style) is { Indexes: [_, ..] indexes, Rest.Length: 0 } ? indexes : null;

    /// <summary>Reads as much of a key as names options.</summary>
    internal static KeyReading Read(string key, List<string> options, KeyStyle style)
    {
        if (style == KeyStyle.Text)
        {
            return ToReading(ParseTexts(key, options), options) ?? new KeyReading([], key);
        }

        key = key.Replace("**", "", StringComparison.Ordinal).Trim();
        return ToReading(ParseBareLabels(key, style), options)
            ?? ReadLabelsWithTexts(key, RemoveLetters(options), style);
    }

    /// <summary>Removes "A)", "B)", and so on if every option has its letter, because options get shuffled.</summary>
    internal static List<string> RemoveLetters(List<string> options)
    {
        var areLettered = options.Index()
            .All(option => option.Item.Length == 0 || GetLetter(option.Item) == option.Index);
        return areLettered ? options.ConvertAll(option => LetteredRegex().Replace(option, "${text}")) : options;
    }

    private static KeyReading? ToReading(IEnumerable<int> indexes, List<string> options)
    {
        int[] found = [.. indexes.Distinct().Order()];
        var areAllOptions = found.All(index => IsOption(index, options));
        return found.Length > 0 && areAllOptions ? new KeyReading(found, "") : null;
    }

    private static bool IsOption(int index, List<string> options) =>
        !string.IsNullOrEmpty(options.ElementAtOrDefault(index));

    private static IEnumerable<int> ParseTexts(string key, List<string> options)
    {
        var index = FindText(key, options);
        return index >= 0 ? [index] : key.Split([',', ';', '|', '\n']).Select(part => FindText(part.Trim(), options));
    }

    private static int FindText(string key, List<string> options)
    {
        var exact = options.IndexOf(key);
        if (exact >= 0)
        {
            return exact;
        }

        var matches = RemoveLetters(options).Index()
            .Where(option => Simplify(option.Item).Equals(Simplify(key), StringComparison.OrdinalIgnoreCase));
        return matches.ToList() is [var only] ? only.Index : -1;
    }

    private static string Simplify(string text) =>
        text.Replace("**", "", StringComparison.Ordinal).Replace("`", "", StringComparison.Ordinal).Trim().TrimEnd('.');

    /// <summary>Reads "B", "A, C", "AC", or "1 and 3".</summary>
    private static IEnumerable<int> ParseBareLabels(string key, KeyStyle style)
    {
        var parts = SeparatorRegex().Replace(key, " ").Split(' ', StringSplitOptions.RemoveEmptyEntries);
        if (style == KeyStyle.Letter && parts is [var word] && word.All(char.IsAsciiLetterUpper)
            && word.Distinct().Order().SequenceEqual(word))
        {
            return word.Select(letter => letter - 'A');
        }

        return parts.Select(part => GetIndex(part, style));
    }

    /// <summary>Reads "A - Raft, C - Paxos", in which each text has to be its option's.</summary>
    private static KeyReading ReadLabelsWithTexts(string key, List<string> options, KeyStyle style)
    {
        var indexes = new SortedSet<int>();
        var rest = key;
        var endsWithText = false;
        while ((indexes.Count == 0 ? FirstLabelRegex() : NextLabelRegex()).Match(rest) is { Success: true } label
            && GetIndex(label.Groups["label"].Value, style) is var index && IsOption(index, options)
            && indexes.Add(index))
        {
            rest = rest[label.Length..];
            var afterText = SkipText(rest.TrimStart(".:)-–—=(\"“` \t"), Simplify(options[index]));
            endsWithText = afterText is not null;
            rest = afterText ?? rest;
        }

        var remark = rest.TrimStart(".,:;)-–—=>\"”✅✔\uFE0F \t").ToString();
        if (remark is "" or "`")
        {
            return new KeyReading([.. indexes], "");
        }

        var isSetOff = ReasonRegex().IsMatch(rest) || (endsWithText && BreakRegex().IsMatch(rest));
        var namesOther = options.Index().Any(option => !indexes.Contains(option.Index) && IsNamed(option, remark));
        return new KeyReading([.. indexes], remark) { IsExplained = indexes.Count > 0 && isSetOff && !namesOther };
    }

    /// <summary>Returns what follows a text at the start of a key, or null if the key doesn't start with it.</summary>
    private static string? SkipText(ReadOnlySpan<char> key, string text)
    {
        var position = 0;
        foreach (var letter in text)
        {
            position = key.Length - key[position..].TrimStart('`').Length;
            if (position == key.Length || char.ToUpperInvariant(key[position]) != char.ToUpperInvariant(letter))
            {
                return null;
            }

            position++;
        }

        var rest = key[position..].TrimStart('`');
        return rest is [var next, ..] && char.IsLetterOrDigit(next) ? null : rest.ToString();
    }

    private static bool IsNamed((int Index, string Text) option, string remark) =>
        (option.Text.Length > 0 && remark.Contains(Simplify(option.Text), StringComparison.OrdinalIgnoreCase))
        || OtherLabelRegex().Matches(remark).Any(label => label.Groups["label"].Value[0] - 'A' == option.Index);

    private static int GetIndex(string label, KeyStyle style)
    {
        if (style == KeyStyle.Letter)
        {
            return label.Length == 1 ? char.ToUpperInvariant(label[0]) - 'A' : -1;
        }

        var isNumber = int.TryParse(label, NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        return isNumber ? number - (style == KeyStyle.OneBased ? 1 : 0) : -1;
    }

    private static int GetLetter(string text)
    {
        var letter = LetteredRegex().Match(text).Groups["letter"];
        return letter.Success ? char.ToUpperInvariant(letter.Value[0]) - 'A' : -1;
    }

    [GeneratedRegex(@"options?|choices?|answers?|\band\b|\.0*$|\b ?[+/] ?\b|[\s,;|&_()\[\]'""`]", Options)]
    private static partial Regex SeparatorRegex();

    [GeneratedRegex(@"^\(?(?<letter>[a-i])(\)|[.:]\s|\s[-–—:]\s)\s*(?<text>\S.*)", Options)]
    private static partial Regex LetteredRegex();

    [GeneratedRegex(@"^[\s✅✔\uFE0F]*((option|choice) )?[(\[`]?(?<label>[a-z]|[0-9]{1,2})\b[)\]`]?", Options)]
    private static partial Regex FirstLabelRegex();

    [GeneratedRegex(
        @"^[.)\s]*([,;&\n]|\band\b)(\s*and\b)?\s*((option|choice) )?\(?(?<label>[a-z]|[0-9]{1,2})\b\)?", Options)]
    private static partial Regex NextLabelRegex();

    [GeneratedRegex(@"^[\W]*(=>|\b(because|since|explanation:))", Options)]
    private static partial Regex ReasonRegex();

    [GeneratedRegex(@"^\)?(\. |: | ?[-–—] | \()", Options)]
    private static partial Regex BreakRegex();

    // "A" is also a word, so it needs punctuation to count.
    [GeneratedRegex(@"\b(?-i:(?<label>[B-I])\b|(?<label>A)([).,:]|$))", Options)]
    private static partial Regex OtherLabelRegex();
}

/// <summary>The options that the start of a key names.</summary>
/// <param name="Rest">What follows them.</param>
internal sealed record KeyReading(int[] Indexes, string Rest)
{
    /// <summary>Whether the rest is plainly a reason, and names no other option.</summary>
    public bool IsExplained { get; init; }
}
