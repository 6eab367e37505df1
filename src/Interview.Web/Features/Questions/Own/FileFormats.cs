using System.Collections.Immutable;
using Interview.Exchange;

namespace Interview.Web.Features.Questions.Own;

/// <summary>The formats of files with questions.</summary>
internal static class FileFormats
{
    /// <summary>The endings that the browser offers to choose from.</summary>
    public const string Endings = ".xml,.zip,.imscc,.txt,.gift,.aiken,.csv,.tsv,.apkg,.colpkg,.md";

    /// <summary>What questions can be saved as, what most people want first.</summary>
    public static ImmutableArray<FileFormat> All { get; } =
    [
        new("anki", "Anki", ".apkg"),
        new("moodle", "Moodle XML", ".xml"),
        new("gift", "GIFT", ".gift"),
        new("aiken", "Aiken", ".aiken"),
        new("qti", "QTI", ".zip"),
        new("csv", "CSV", ".csv"),
        new("markdown", "Markdown", ".zip"),
    ];

    /// <summary>The names of the formats that a file may have: people save most under several endings.</summary>
    public static ImmutableArray<string> Of(string file) => Path.GetExtension(file).ToUpperInvariant() switch
    {
        ".CSV" or ".TSV" => ["csv", "anki"],
        ".ZIP" => ["qti", "markdown"],
        ".TXT" => ["gift", "aiken", "anki", "csv"],
        _ => ExchangeFormats.OfFileToRead(file) is { } only ? [only] : [],
    };
}
