using System.Collections.Immutable;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Exchange;
using Interview.Exchange.Spreadsheets;
using Interview.Exchange.Unused;
using Interview.Questions;

namespace Interview.Web.Library.Questions.Imports;

/// <summary>The result of parsing an import file, before anything is saved.</summary>
/// <param name="Notes">What was changed or left out, apart from unused text, in the order of the file.</param>
/// <param name="Problem">Why the file gave no question at all, or null.</param>
internal sealed record ImportPreview(ImportFile File, ImmutableArray<Note> Notes, string? Problem)
{
    private const int BytesPerQuestion = 2048;
    private const int BytesPerUnusedText = 256;
    private const int TextsPerQuestion = 4;

    /// <summary>The questions, in the order of the file.</summary>
    public ImmutableArray<ImportRow> Rows { get; init; } = [];

    /// <summary>The text that no question has, in the order of the file.</summary>
    public ImmutableArray<UnusedText> Unused { get; init; } = [];

    /// <summary>Whether more is unused than the titles and comments that most files have.</summary>
    public bool HasLostText => Unused.Any(text => !text.Reason.IsExpected);

    public int HeldBackCount => Rows.Count(row => row.IsHeldBack);

    public IEnumerable<ImportRow> SelectedRows => Rows.Where(row => row.IsSelected);

    /// <summary>The selected questions.</summary>
    public ImmutableArray<Question> Questions => [.. SelectedRows.Select(row => row.Question)];

    /// <summary>The pictures that the questions show, by the names of their files.</summary>
    public ImmutableSortedDictionary<string, ReadOnlyMemory<byte>> Pictures { get; init; } =
        ImmutableSortedDictionary<string, ReadOnlyMemory<byte>>.Empty;

    /// <summary>How the columns were read, if the file is a table with one row per question.</summary>
    public SheetLayout? Layout { get; init; }

    /// <summary>The keys and sections of a question that the file has a column for.</summary>
    public IReadOnlySet<string> ColumnParts { get; init; } = ImmutableHashSet<string>.Empty;

    /// <summary>The text of the set's own file, if a team is importing a question set's zip file.</summary>
    public string? SetText { get; init; }

    /// <summary>The questions that the team had when the file was read.</summary>
    public ExistingQuestions Existing { get; init; } = ExistingQuestions.None;

    /// <summary>Its approximate size in bytes. A question holds its source, HTML, and plain text.</summary>
    public long Size
    {
        get
        {
            var pictureBytes = Pictures.Values.Sum(picture => (long)picture.Length);
            var noteBytes = Notes.Sum(note => GetByteCount(note.What));
            var unusedBytes = Unused.Sum(text => BytesPerUnusedText + GetByteCount(text.Source.Text));
            var questionBytes = Rows.Select(row => row.Question)
                .Concat(Existing.TeamQuestions.Select(teamQuestion => teamQuestion.Question))
                .Sum(question => BytesPerQuestion + (TextsPerQuestion * GetByteCount(question.Source)));
            return File.Bytes.Length + pictureBytes + noteBytes + unusedBytes + questionBytes;
        }
    }

    /// <summary>Creates the preview for a file with nothing to import.</summary>
    public static ImportPreview CreateFailed(ImportFile file, string problem) => new(file, [], problem);

    /// <summary>Lists the selected questions, each with the version that it replaces.</summary>
    public ImmutableArray<TeamQuestionEdit> ListEdits() =>
        [.. SelectedRows.Select(row => new TeamQuestionEdit(row.Question, row.Existing?.ContentHash))];

    private static long GetByteCount(string text) => (long)text.Length * sizeof(char);
}
