using System.IO.Compression;
using System.Text.RegularExpressions;
using Interview.Exchange.Anki;
using Interview.Exchange.Csv;
using Interview.Exchange.FreeText;
using Interview.Exchange.Qti;
using Interview.Exchange.Spreadsheets;
using Interview.Exchange.Tables;

namespace Interview.Exchange;

/// <summary>Detects a file's format from its extension or, if that's ambiguous, from its content.</summary>
public static partial class FormatDetector
{
    private const int SampleBytes = 256 * 1024;
    private const string ColumnSeparators = "\t,;|";

    private const RegexOptions Options =
        RegexOptions.Multiline | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking;

    /// <summary>Returns one of <see cref="ExchangeFormats.Names"/>.</summary>
    internal static string Detect(
        string fileName, byte[] bytes) => Path.GetExtension(fileName).ToUpperInvariant() switch
        {
            ".XLSX" or ".XLSM" or ".XLS" => "csv",
            ".MD" or ".MARKDOWN" => IsTable(GetSample(bytes)) ? "csv" : "markdown",
            ".ZIP" => ContainsEntry(bytes, QtiPackage.Manifest) ? "qti" : "markdown",
            ".TXT" or "" => DetectText(GetSample(bytes)),
            _ => ExchangeFormats.OfFileToRead(fileName) ?? throw new UnreadableException(
                "We can't read this kind of file. Save it as XLSX, CSV, Markdown, or text."),
        };

    /// <summary>Whether the bytes are a zip archive that has a file of this name in any folder.</summary>
    internal static bool ContainsEntry(byte[] bytes, string name)
    {
        try
        {
            using var zip = new ZipArchive(new MemoryStream(bytes));
            return zip.Entries.Any(entry =>
                entry.FullName.Split('/', '\\')[^1].Equals(name, StringComparison.OrdinalIgnoreCase));
        }
        catch (InvalidDataException)
        {
            return false;
        }
    }

    /// <summary>Whether a text has Anki's settings, or has its markup and no header.</summary>
    internal static bool IsAnkiText(string text)
    {
        var settings = AnkiSettings.Parse(text);
        if (settings.AreGiven)
        {
            return true;
        }

        return settings.Separator is not null && AnkiMarkupRegex().IsMatch(text) && !IsTable(text);
    }

    /// <summary>Whether one of a text's first lines names the columns of a question table.</summary>
    internal static bool IsTable(string text) =>
        CsvDialect.Beginning(text).Any(line => ColumnSeparators.Any(separator => IsHeader(line, separator)));

    private static bool IsHeader(string line, char separator)
    {
        var names = line.Split(separator, TableLimits.MaxColumns).Select(CsvDialect.GetName);
        return ColumnNames.IsHeader(new TableRow(1, [.. names]));
    }

    private static string DetectText(string text)
    {
        if (XmlRegex().IsMatch(text))
        {
            return "moodle";
        }

        if (text.TrimStart().StartsWith("---", StringComparison.Ordinal))
        {
            return "markdown";
        }

        if (AnkiSettings.Parse(text).AreGiven || CsvDialect.Detect(text) is not null || IsTable(text))
        {
            return "csv";
        }

        var hasTabs = MostLinesHaveTabs(text);
        var listCount = ListRegex().Count(text);
        if (GiftRegex().Count(text) > listCount && (!hasTabs || IsMostlyGift(text)))
        {
            return "gift";
        }

        return (hasTabs && listCount == 0) || !FreeTextReader.Recognizes(text) ? "csv" : "markdown";
    }

    private static bool IsMostlyGift(string text) => GiftRegex().Count(text) * 2 > text.AsSpan().Count('\n');

    private static bool MostLinesHaveTabs(string text)
    {
        var lines = text.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return lines.Count(line => line.Contains('\t', StringComparison.Ordinal)) * 2 > lines.Length;
    }

    // All the syntax is ASCII. The format's reader refuses what can't be decoded, unless it's XML in a code page.
    private static string GetSample(byte[] bytes)
    {
        using var reader = new StreamReader(new MemoryStream(bytes, 0, Math.Min(bytes.Length, SampleBytes)));
        return reader.ReadToEnd().Trim('\uFEFF', '\0').ReplaceLineEndings("\n");
    }

    [GeneratedRegex(@"\A\s*<(\?xml|quiz|questestinterop|assessmentItem|qti-)", Options)]
    private static partial Regex XmlRegex();

    /// <summary>Matches a line that only a typed list has: a heading, a fence, a fold, an option, or a key.</summary>
    [GeneratedRegex(@"^(#{2,6} |```|<details|[ \t]*([-*] \[[ xX]\]|\*?[A-Da-d][.)]\s|(?i:answer) ?:))", Options)]
    private static partial Regex ListRegex();

    [GeneratedRegex(@"\{\s*([=~#]|(T|F|TRUE|FALSE)\s*[#}])|^::.*::|[.?]\s*\{\}", Options)]
    private static partial Regex GiftRegex();

    [GeneratedRegex(@"\{\{c[0-9]+::|<br ?/?>|</(b|i|div|span)>|<img |&nbsp;", Options)]
    private static partial Regex AnkiMarkupRegex();
}
