using System.Collections.Immutable;
using Interview.Data.Questions;
using Interview.Data.Teams.Items;
using Interview.Exchange;
using Interview.Exchange.Spreadsheets;
using Interview.Exchange.Unused;
using Interview.Questions;
using Interview.Web.Library.Questions.Grid;

namespace Interview.Web.Library.Questions.Own;

/// <summary>The result of parsing an import file, before anything is saved.</summary>
/// <param name="Notes">What was changed or left out, apart from unused text, in the order of the file.</param>
/// <param name="Problem">Why the file gave no question at all, or null.</param>
internal sealed record ImportPreview(ImportFile File, ImmutableArray<Note> Notes, string? Problem)
{
    private const int BytesPerQuestion = 2048;
    private const int BytesPerUnusedText = 256;
    private const int TextsPerQuestion = 3;

    /// <summary>The questions, in the order of the file.</summary>
    public ImmutableArray<GridRow> Rows { get; set; } = [];

    /// <summary>The text that no question has, in the order of the file.</summary>
    public ImmutableArray<UnusedRow> Unused { get; set; } = [];

    public IEnumerable<GridRow> SelectedRows => Rows.Where(row => row.IsSelected);

    /// <summary>The selected questions, as edited.</summary>
    public ImmutableArray<Question> Questions => [.. SelectedRows.Select(row => row.Question)];

    /// <summary>The pictures that the questions show, by the names of their files.</summary>
    public ImmutableSortedDictionary<string, ReadOnlyMemory<byte>> Pictures { get; init; } =
        ImmutableSortedDictionary<string, ReadOnlyMemory<byte>>.Empty;

    /// <summary>How the columns were read, if the file is a table with one row per question.</summary>
    public SheetLayout? Layout { get; init; }

    /// <summary>The keys and sections of a question that the file has a column for.</summary>
    public IReadOnlySet<string> ColumnParts { get; init; } = ImmutableHashSet<string>.Empty;

    /// <summary>The questions that the team had when the file was read.</summary>
    public ExistingQuestions Existing { get; init; } = ExistingQuestions.None;

    /// <summary>The result, once a team has saved the questions.</summary>
    public SavedImport? Saved { get; init; }

    /// <summary>Its approximate size in bytes. A question holds its source, HTML, and plain text.</summary>
    public long Size
    {
        get
        {
            var pictureBytes = Pictures.Values.Sum(picture => (long)picture.Length);
            var noteBytes = Notes.Sum(note => GetByteCount(note.What));
            var unusedBytes = Unused.Sum(row => BytesPerUnusedText + GetByteCount(row.Text.Source.Text));
            var questionBytes = Rows.Select(row => row.Question)
                .Concat(Existing.Items.Select(item => item.Question))
                .Sum(question => BytesPerQuestion + (TextsPerQuestion * GetByteCount(question.Source)));
            return File.Bytes.Length + pictureBytes + noteBytes + unusedBytes + questionBytes;
        }
    }

    /// <summary>Creates the preview for a file with nothing to import.</summary>
    public static ImportPreview CreateFailed(ImportFile file, string problem) => new(file, [], problem);

    /// <summary>Lists the selected questions, each with the version that it replaces.</summary>
    public ImmutableArray<ItemEdit> ListEdits(OwnQuestions parser)
    {
        var edits = SelectedRows.Select(row => new ItemEdit(row.Question, row.Existing?.ContentHash)).ToArray();
        var addedIndexes = Enumerable.Range(0, edits.Length).Where(index => edits[index].Basis is null).ToList();

        // Questions are listed by ID, and one that was made from unused text has a later ID than those below it.
        // Reassigning the new IDs in sorted order keeps the order of the file.
        var sortedIds = addedIndexes.Select(index => edits[index].Question.Id).Order(StringComparer.Ordinal).ToList();
        foreach (var (index, id) in addedIndexes.Zip(sortedIds))
        {
            var question = edits[index].Question;
            if (question.Id != id)
            {
                var source = QuestionSource.SetField(question.Source, "id", id);
                edits[index] = new ItemEdit(parser.Parse(id, source).Question!, Basis: null);
            }
        }

        return [.. edits];
    }

    private static long GetByteCount(string text) => (long)text.Length * sizeof(char);
}

/// <summary>Unused text in a preview.</summary>
/// <param name="Position">Its place among the preview's questions. See <see cref="GridRow.Position"/>.</param>
internal sealed record UnusedRow(UnusedText Text, int Position);

/// <summary>What a team's import saved.</summary>
/// <param name="Questions">All selected questions, with the team's IDs.</param>
internal sealed record SavedImport(ImmutableArray<Question> Questions, ItemImport Import)
{
    /// <summary>How many new questions an undo retired instead of deleting, or null before an undo.</summary>
    public int? RetiredByUndo { get; init; }
}
