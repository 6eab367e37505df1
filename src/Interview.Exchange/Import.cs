using System.Collections.Immutable;
using Interview.Exchange.Items;
using Interview.Exchange.Spreadsheets;
using Interview.Exchange.Unused;

namespace Interview.Exchange;

/// <summary>The result of an import.</summary>
/// <param name="Files">The questions; empty if none could be read.</param>
/// <param name="Notes">The warnings about skipped questions and content, in file order.</param>
/// <param name="Problem">The reason that no questions were imported, or null on success.</param>
public sealed record Import(ImmutableArray<ImportedFile> Files, ImmutableArray<Note> Notes, Note? Problem)
{
    /// <summary>The images to save next to the questions, keyed by file name.</summary>
    public ImmutableSortedDictionary<string, ReadOnlyMemory<byte>> Pictures { get; init; } =
        ImmutableSortedDictionary<string, ReadOnlyMemory<byte>>.Empty;

    /// <summary>The names of the files whose questions have a stable ID.</summary>
    internal IReadOnlySet<string> Identified { get; init; } = ImmutableHashSet<string>.Empty;

    /// <summary>How the columns were read, if the file is a table with one row per question.</summary>
    public SheetLayout? Layout { get; init; }

    /// <summary>The text of <see cref="MarkdownFolder.SetFileName"/>, if the file is a question set's folder.</summary>
    public string? SetText { get; init; }

    /// <summary>The text that no question has, in file order.</summary>
    public ImmutableArray<UnusedText> Unused { get; init; } = [];

    /// <summary>The keys and sections of a question that the file has a column for.</summary>
    public IReadOnlySet<string> ColumnParts { get; init; } = ImmutableHashSet<string>.Empty;

    /// <summary>Renames the files so that each reuses an existing name only if it's the same question.</summary>
    /// <param name="subject">The name of the destination subject.</param>
    /// <param name="there">The text of the existing questions, keyed by file name.</param>
    public Import Among(string subject, IReadOnlyDictionary<string, string> there)
    {
        var matcher = new ReimportMatcher(there, Files.Select(file => file.Name), Identified);
        return this with { Files = [.. Files.Select(file => file.WithId($"{subject}/{matcher.GetName(file)}"))] };
    }

    /// <summary>Returns a copy that has a note in place of each question that's in doubt.</summary>
    public Import HoldBack()
    {
        var notes = Files.SelectMany(
            file => file.Doubts,
            (file, doubt) =>
                new Note(Math.Max(file.Line, doubt.Line), $"{file.Name}.md was held back. {doubt.Message}"))
            .ToList();
        if (notes.Count == 0)
        {
            return this;
        }

        var kept = Files.RemoveAll(file => !file.Doubts.IsEmpty);
        var shown = kept.SelectMany(file => PictureLinks.FindAll(file.Text)).Select(address => address.Split('/')[^1]);
        return this with
        {
            Files = kept,
            Notes = Notes.AddRange(notes),
            Pictures = Pictures.RemoveRange(Pictures.Keys.Except(shown, StringComparer.Ordinal)),
            Problem = kept.IsEmpty ? new Note(notes[0].Line, "Every question was held back.") : null,
        };
    }

    /// <summary>Returns a copy with rejected images replaced by alt text, and a warning for each.</summary>
    /// <param name="why">Returns the reason to reject an image, given its name and bytes, or null to keep it.</param>
    public Import WithoutPictures(Func<string, ReadOnlyMemory<byte>, string?> why)
    {
        var reasons = Pictures.Select(picture => KeyValuePair.Create(picture.Key, why(picture.Key, picture.Value)))
            .Where(picture => picture.Value is not null)
            .ToImmutableSortedDictionary(StringComparer.Ordinal);
        if (reasons.IsEmpty)
        {
            return this;
        }

        return this with
        {
            Files = [.. Files.Select(file => file.Edit(text => PictureLinks.ReplaceWithAltText(text, IsKept)))],
            Notes = Notes.AddRange(reasons.Select(
                picture => new Note(1, $"The picture \"{picture.Key}\" was skipped. {picture.Value}"))),
            Pictures = Pictures.RemoveRange(reasons.Keys),
        };

        bool IsKept(string address) => !reasons.ContainsKey(address[(address.LastIndexOf('/') + 1)..]);
    }
}
