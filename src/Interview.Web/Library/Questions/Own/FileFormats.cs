using System.Collections.Immutable;

namespace Interview.Web.Library.Questions.Own;

/// <summary>The formats of files with questions.</summary>
internal static class FileFormats
{
    /// <summary>The extensions that the browser's file picker offers.</summary>
    public const string Extensions = ".xlsx,.xml,.zip,.imscc,.txt,.gift,.aiken,.csv,.tsv,.apkg,.colpkg,.md,.markdown";

    /// <summary>The export formats, most popular first.</summary>
    public static ImmutableArray<FileFormat> All { get; } =
    [
        new("anki", "Anki", ".apkg", "Flash cards: choices and open questions, with pictures"),
        new("moodle", "Moodle XML", ".xml", "For Moodle: all but code and drills, with pictures"),
        new("gift", "GIFT", ".gift", "For Moodle, as readable text: no steps to order, no pictures"),
        new("aiken", "Aiken", ".aiken", "For small quiz tools: only questions with one correct option"),
        new("qti", "QTI", ".zip", "For test platforms that read QTI 3: all but code and drills, with pictures"),
        new("csv", "CSV", ".csv", "For spreadsheets: all but code and drills, with pictures as links"),
        new("markdown", "Markdown", ".zip", "For another site like this one: everything"),
    ];
}
