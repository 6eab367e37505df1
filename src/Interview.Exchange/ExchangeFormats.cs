using System.Collections.Immutable;
using Interview.Exchange.Aiken;
using Interview.Exchange.Anki;
using Interview.Exchange.Csv;
using Interview.Exchange.Gift;
using Interview.Exchange.MoodleXml;
using Interview.Exchange.OwnMarkdown;
using Interview.Exchange.Qti;

namespace Interview.Exchange;

/// <summary>The supported import and export formats.</summary>
public static class ExchangeFormats
{
    private static readonly ImmutableArray<IExchangeFormat> All =
    [
        new GiftFormat(), new MoodleFormat(), new AikenFormat(), new QtiFormat(), new CsvFormat(),
        new AnkiFormat(TimeProvider.System), new MarkdownFormat(),
    ];

    /// <summary>The names of all formats.</summary>
    public static ImmutableArray<string> Names { get; } = [.. All.Select(format => format.Name)];

    /// <summary>Returns the format for a file's extension, or null if it's unknown or ambiguous.</summary>
    public static string? OfFile(string path) =>
        All.FirstOrDefault(format => format.Extension is { } ending
            && path.EndsWith(ending, StringComparison.OrdinalIgnoreCase))?.Name;

    /// <summary>Like <see cref="OfFile"/>, but also recognizes import-only extensions, such as .tsv.</summary>
    /// <param name="path">The path of the file.</param>
    internal static string? OfFileToRead(
        string path) => OfFile(path) ?? Path.GetExtension(path).ToUpperInvariant() switch
        {
            ".TSV" => "csv",
            ".IMSCC" or ".QTI" => "qti",
            ".COLPKG" => "anki",
            _ => null,
        };

    /// <summary>The format with a name.</summary>
    /// <exception cref="ArgumentException">The format is unknown.</exception>
    internal static IExchangeFormat Find(string name) => All.FirstOrDefault(format => format.Name == name)
        ?? throw new ArgumentException($"There is no format \"{name}\".", nameof(name));
}
