using System.Collections.Immutable;
using System.Text;
using Interview.Exchange.Items;
using Interview.Exchange.OwnMarkdown;
using Interview.Exchange.Prompts;
using Interview.Exchange.Spreadsheets;
using Interview.Exchange.Unused;
using Interview.Questions;

namespace Interview.Exchange;

/// <summary>Converts files from other programs to question bank files.</summary>
public static class Importing
{
    /// <summary>Imports questions from an untrusted file.</summary>
    /// <param name="format">One of <see cref="ExchangeFormats.Names"/>.</param>
    /// <param name="input">The file.</param>
    /// <param name="module">The name of the destination module.</param>
    /// <param name="defaults">The values for fields that a question omits.</param>
    public static Import Read(string format, Stream input, string module, ImportDefaults defaults) =>
        Read(format, input, module, defaults, progress: null);

    /// <summary>Imports questions from an untrusted file, and reports progress.</summary>
    /// <param name="format">One of <see cref="ExchangeFormats.Names"/>.</param>
    /// <param name="input">The file.</param>
    /// <param name="module">The name of the destination module.</param>
    /// <param name="defaults">The values for fields that a question omits.</param>
    /// <param name="progress">Receives the running count after each question.</param>
    public static Import Read(
        string format, Stream input, string module, ImportDefaults defaults, IProgress<int>? progress)
    {
        var reader = new ImportReader(module, defaults, progress) { Format = ExchangeFormats.Find(format).Name };
        var import = reader.Read(input, "");

        // The caller sees only the notes, so add a note for any unused text that doesn't have one.
        var notedLines = import.Notes.Select(note => note.Line).ToHashSet();
        var losses = import.Unused
            .Where(text => !text.Reason.IsExpected && !IsNoted(text))
            .Select(text => new Note(
                text.Source.Line,
                $"{ImportCollector.QuoteName(text.Source.Text)} wasn't imported. {text.Reason.Description}"));
        var warnings = import.Files
            .Where(file => file.Warning is not null)
            .Select(file => new Note(file.Line, file.Warning!.Message));
        return import with { Notes = [.. import.Notes, .. losses, .. warnings] };

        bool IsNoted(UnusedText text) => text.Note is not null
            || notedLines.Contains(text.Source.Line)
            || (text.Reason == UnusedReason.NotInQuestion
                && notedLines.Contains(import.Files[text.QuestionsAbove - 1].Line));
    }
}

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
    internal SheetLayout? Layout { get; init; }

    /// <summary>The text that no question has, in file order.</summary>
    internal ImmutableArray<UnusedText> Unused { get; init; } = [];

    /// <summary>The keys and sections of a question that the file has a column for.</summary>
    internal IReadOnlySet<string> ColumnParts { get; init; } = ImmutableHashSet<string>.Empty;

    /// <summary>Renames the files so that each reuses an existing name only if it's the same question.</summary>
    /// <param name="module">The name of the destination module.</param>
    /// <param name="there">The text of the existing questions, keyed by file name.</param>
    public Import Among(string module, IReadOnlyDictionary<string, string> there)
    {
        var matcher = new ReimportMatcher(there, Files.Select(file => file.Name), Identified);
        return this with { Files = [.. Files.Select(file => file.WithId($"{module}/{matcher.GetName(file)}"))] };
    }

    /// <summary>Returns a copy that has a note in place of each question with a warning.</summary>
    internal Import HoldBack()
    {
        var notes = Files.Where(file => file.Warning is not null)
            .Select(file => new Note(file.Line, $"{file.Name}.md was held back. {file.Warning!.Message}"))
            .ToList();
        if (notes.Count == 0)
        {
            return this;
        }

        var kept = Files.RemoveAll(file => file.Warning is not null);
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

/// <summary>A question file produced by an import.</summary>
/// <param name="Name">The file name without its extension.</param>
/// <param name="Text">The file's Markdown source.</param>
public sealed record ImportedFile(string Name, string Text)
{
    // UTF-8 halves the memory that a large import takes.
    private readonly byte[] _text = Encoding.UTF8.GetBytes(Text);

    /// <summary>The file's Markdown source.</summary>
    public string Text
    {
        get => Encoding.UTF8.GetString(_text);
        init => _text = Encoding.UTF8.GetBytes(value);
    }

    /// <summary>The line or row of the imported file where the question starts.</summary>
    internal int Line { get; init; } = 1;

    /// <summary>Why the question should be held back, or null.</summary>
    internal PromptWarning? Warning { get; init; }

    /// <summary>The file with its only rubric point split at the commas, or null if that makes no sense.</summary>
    internal string? WithSplitRubric { get; init; }

    /// <summary>Converts a family's variant to a standalone question with fixed numbers.</summary>
    /// <param name="variant">The question as it was drawn.</param>
    public static ImportedFile OfVariant(Question variant) => new(
        variant.Id[(variant.Id.LastIndexOf('/') + 1)..],
        BankText.Write(BankItem.FromQuestion(variant), variant.Id, new ImportDefaults()));

    /// <summary>Returns the question with a new ID and a matching file name.</summary>
    /// <param name="id">The module and the name, such as <c>replication/quorum-overlap</c>.</param>
    public ImportedFile WithId(string id)
    {
        var renamed = new ImportedFile(id[(id.LastIndexOf('/') + 1)..], MarkdownFormat.Rename(Text, id));
        return renamed == this ? this : renamed;
    }

    /// <inheritdoc/>
    public bool Equals(ImportedFile? other) =>
        other is not null && Name == other.Name && _text.AsSpan().SequenceEqual(other._text);

    /// <inheritdoc/>
    public override int GetHashCode() => StringComparer.Ordinal.GetHashCode(Name);

    /// <summary>Changes the text, and the corrections that it offers.</summary>
    internal ImportedFile Edit(Func<string, string> change) => this with
    {
        Text = change(Text),
        Warning = Warning is { Corrected: { } corrected } ? Warning with { Corrected = change(corrected) } : Warning,
        WithSplitRubric = WithSplitRubric is null ? null : change(WithSplitRubric),
    };
}
