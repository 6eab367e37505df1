using Interview.Exchange.Unused;

namespace Interview.Exchange.Tests;

/// <summary>Imports a file, and reports every loss as a note, so that a test has one list to check.</summary>
internal static class Importing
{
    public static Import Read(
        string format, Stream input, string subject, ImportDefaults defaults, IProgress<int>? progress = null)
    {
        var reader = new ImportReader(subject, defaults, progress) { Format = ExchangeFormats.Find(format).Name };
        var import = reader.Read(input, "");

        var notedLines = import.Notes.Select(note => note.Line).ToHashSet();
        var losses = import.Unused
            .Where(text => !text.Reason.IsExpected && !IsNoted(text))
            .Select(text => new Note(
                text.Source.Line,
                $"{ImportCollector.QuoteName(text.Source.Text)} wasn't imported. {text.Reason.Description}"));
        var warnings = import.Files
            .Where(file => !file.Doubts.IsEmpty)
            .Select(file => new Note(file.Line, file.Doubts[0].Message));
        return import with { Notes = [.. import.Notes, .. losses, .. warnings] };

        bool IsNoted(UnusedText text) => text.Note is not null
            || notedLines.Contains(text.Source.Line)
            || (text.Reason == UnusedReason.NotInQuestion
                && notedLines.Contains(import.Files[text.QuestionsAbove - 1].Line));
    }
}
