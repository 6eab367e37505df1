using System.Collections.Immutable;
using Interview.Exchange.Aiken;
using Interview.Exchange.Anki;
using Interview.Exchange.Csv;
using Interview.Exchange.Gift;
using Interview.Exchange.MoodleXml;
using Interview.Exchange.OwnMarkdown;
using Interview.Exchange.Qti;

namespace Interview.Exchange;

/// <summary>The formats there are.</summary>
public static class ExchangeFormats
{
    private static readonly ImmutableArray<IExchangeFormat> All =
    [
        new GiftFormat(), new MoodleFormat(), new AikenFormat(), new QtiFormat(), new CsvFormat(),
        new AnkiFormat(TimeProvider.System), new MarkdownFormat(),
    ];

    /// <summary>Their names.</summary>
    public static ImmutableArray<string> Names { get; } = [.. All.Select(format => format.Name)];

    /// <summary>The name of the format that a file has by its ending, or null where several have it.</summary>
    public static string? OfFile(string path) =>
        All.FirstOrDefault(format => format.Ending is { } ending
            && path.EndsWith(ending, StringComparison.OrdinalIgnoreCase))?.Name;

    /// <summary>The same for a file to read, which may have another ending that only one format has.</summary>
    /// <param name="path">The path of the file.</param>
    public static string? OfFileToRead(string path) => OfFile(path) ?? Path.GetExtension(path).ToUpperInvariant() switch
    {
        ".TSV" => "csv",
        ".IMSCC" or ".QTI" => "qti",
        ".COLPKG" => "anki",
        _ => null,
    };

    /// <summary>The format with a name.</summary>
    /// <exception cref="ArgumentException">There is none.</exception>
    internal static IExchangeFormat Find(string name) => All.FirstOrDefault(format => format.Name == name)
        ?? throw new ArgumentException($"There is no format \"{name}\".", nameof(name));
}
