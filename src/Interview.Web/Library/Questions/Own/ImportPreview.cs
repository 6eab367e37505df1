using System.Collections.Immutable;
using Interview.Exchange;
using Interview.Exchange.Spreadsheets;
using Interview.Questions;

namespace Interview.Web.Library.Questions.Own;

/// <summary>The result of parsing an import file, before anything is saved.</summary>
/// <param name="Questions">The questions, in the order of the file.</param>
/// <param name="Notes">What was left out and why, in the order of the file.</param>
/// <param name="Problem">Why there is no question at all, or null.</param>
internal sealed record ImportPreview(
    ImportFile File, ImmutableArray<Question> Questions, ImmutableArray<Note> Notes, string? Problem)
{
    private const int BytesPerQuestion = 2048;

    /// <summary>The pictures that the questions show, by the names of their files.</summary>
    public ImmutableSortedDictionary<string, ReadOnlyMemory<byte>> Pictures { get; init; } =
        ImmutableSortedDictionary<string, ReadOnlyMemory<byte>>.Empty;

    /// <summary>How the columns were read, if the file is a table with one row per question.</summary>
    public SheetLayout? Layout { get; init; }

    /// <summary>The team's ID for each question, once they're saved.</summary>
    public IReadOnlyList<string>? SavedIds { get; init; }

    /// <summary>Its approximate size in bytes. A question holds its source, HTML, and plain text.</summary>
    public long Size => File.Bytes.Length
        + Pictures.Values.Sum(picture => (long)picture.Length)
        + Notes.Sum(note => 2L * note.What.Length)
        + Questions.Sum(question => BytesPerQuestion + (6L * question.Source.Length));

    /// <summary>Creates the preview for a file with nothing to import.</summary>
    public static ImportPreview CreateFailed(ImportFile file, string problem) => new(file, [], [], problem);
}
