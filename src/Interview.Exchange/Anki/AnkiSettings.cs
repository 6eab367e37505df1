using System.Collections.Frozen;
using System.Globalization;
using System.Text.RegularExpressions;

namespace Interview.Exchange.Anki;

/// <summary>The headers of a text export, such as <c>#separator:tab</c> (Anki manual, "Text files").</summary>
internal sealed partial class AnkiSettings
{
    // The file's tags are copied to every note, so a longer line is treated as a comment instead of a setting.
    private const int MaxLineLength = 2000;

    // In the order in which they are guessed: answers often have commas, and hardly ever tabs.
    private const string UsualSeparators = "\t;|,";

    private static readonly FrozenDictionary<string, char> Separators = FrozenDictionary.ToFrozenDictionary(
        [
            KeyValuePair.Create("comma", ','), KeyValuePair.Create("semicolon", ';'), KeyValuePair.Create("tab", '\t'),
            KeyValuePair.Create("space", ' '), KeyValuePair.Create("pipe", '|'), KeyValuePair.Create("colon", ':'),
        ],
        StringComparer.OrdinalIgnoreCase);

    private readonly Dictionary<string, string> _values = [with(StringComparer.OrdinalIgnoreCase)];

    /// <summary>Where the notes begin in the text.</summary>
    public int Start { get; private set; }

    /// <summary>The number of lines before the first note.</summary>
    public int Lines { get; private set; }

    /// <summary>The separator that's declared or detected from the first rows, or null if there is none.</summary>
    public char? Separator { get; private set; }

    /// <summary>Whether the file has any setting of Anki.</summary>
    public bool AreGiven => _values.Count > 0;

    /// <summary>Whether the fields are HTML.</summary>
    public bool IsHtml => !this["html"].Equals("false", StringComparison.OrdinalIgnoreCase);

    /// <summary>A setting without the empty cells that a spreadsheet added to it; empty if there is none.</summary>
    public string this[string name] =>
        _values.GetValueOrDefault(name, "").TrimEnd([.. UsualSeparators, ' ']).Trim();

    /// <summary>Reads the beginning of a file.</summary>
    public static AnkiSettings Parse(string text)
    {
        var settings = new AnkiSettings();
        while (settings.Start < text.Length)
        {
            var lineBreak = text.IndexOf('\n', settings.Start);
            var end = lineBreak < 0 ? text.Length : lineBreak;
            var line = text[settings.Start..end];
            if (line.Length <= MaxLineLength && SettingRegex().Match(line) is { Success: true } setting)
            {
                var value = setting.Groups["value"].Value;
                settings._values[setting.Groups["name"].Value] =
                    line[0] == '"' ? value.Replace("\"", "", StringComparison.Ordinal) : value;
            }
            else if (!line.StartsWith('#') && !string.IsNullOrWhiteSpace(line))
            {
                break;
            }

            settings.Start = Math.Min(end + 1, text.Length);
            settings.Lines++;
        }

        settings.Separator = settings.GetDeclaredSeparator() ?? GuessSeparator(text.AsSpan(settings.Start));
        return settings;
    }

    /// <summary>Returns the zero-based index of a column, such as tags, or a negative number if absent.</summary>
    public int Column(string name)
    {
        if (int.TryParse(this[$"{name} column"], CultureInfo.InvariantCulture, out var column))
        {
            return column - 1;
        }

        return Array.FindIndex(
            _values.GetValueOrDefault("columns", "").Split(Separator ?? '\t'),
            label => label.Trim().Equals(name, StringComparison.OrdinalIgnoreCase));
    }

    private char? GetDeclaredSeparator()
    {
        if (Separators.TryGetValue(this["separator"], out var named))
        {
            return named;
        }

        var value = _values.GetValueOrDefault("separator", "");
        if (value.Length == 0)
        {
            return null;
        }

        var sign = value.TrimStart(' ').FirstOrDefault(value[0]);
        var canSeparate = sign != '"' && char.IsAscii(sign) && !char.IsLetterOrDigit(sign);
        return canSeparate ? sign : null;
    }

    // Every row has the separator outside of quotation marks. The first may be a title.
    private static char? GuessSeparator(ReadOnlySpan<char> notes)
    {
        const int MaxChars = 16 * 1024;
        const int MaxRows = 20;

        // Rows with more cells are a different kind of table, such as questions with options.
        const int MaxCells = 3;
        var start = notes[..Math.Min(notes.Length, MaxChars)].ToString();
        if (start.Split('\n', 2)[0].Contains('\t', StringComparison.Ordinal))
        {
            return '\t';
        }

        var isLastRowCutOff = notes.Length > MaxChars;
        var withQuotedCellsMasked = QuotedRegex().Replace(start, "x");
        var rows = withQuotedCellsMasked.Split('\n')
            .SkipLast(isLastRowCutOff ? 1 : 0)
            .Where(row => row.Any(char.IsLetterOrDigit))
            .Take(MaxRows)
            .ToList();
        var titleRows = rows.Count > 2 ? 1 : 0;
        var body = rows.Skip(titleRows).Select(row => row.Trim()).ToList();
        return UsualSeparators.Where(Fits).Cast<char?>().FirstOrDefault();

        bool Fits(char sign) => body.TrueForAll(row => row.IndexOf(sign, StringComparison.Ordinal) > 0)
            && body.Exists(row => sign == '\t' || row.Split(sign).Length <= MaxCells);
    }

    [GeneratedRegex(
        @"^""?#\s*(?<name>separator|html|tags|columns|notetype|deck|if matches|(notetype|deck|tags|guid) column)\s*:"
            + "(?<value>.*)$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
            | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex SettingRegex();

    [GeneratedRegex("\"[^\"]*\"", RegexOptions.NonBacktracking)]
    private static partial Regex QuotedRegex();
}
