using System.Security.Cryptography;
using System.Text;
using Interview.Data.Questions;
using Interview.Exchange;
using Interview.Exchange.Unused;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Drills;
using Interview.Web.Library.Questions.Grid;

namespace Interview.Web.Library.Questions.Own;

/// <summary>Parses an import's question files. A question that can't be imported becomes unused text.</summary>
internal sealed class ImportPreviewBuilder(OwnQuestions parser, ImportFile file, Import import)
{
    private readonly List<GridRow> _rows = [];
    private readonly List<UnusedRow> _unused = [];
    private readonly List<Note> _notes = [.. import.Notes];
    private readonly HashSet<string> _seenHashes = new(StringComparer.Ordinal);

    private int NextPosition => _rows.Count + _unused.Count;

    public ImportPreview Build(CancellationToken cancel)
    {
        var unusedByPlace = import.Unused.ToLookup(text => text.QuestionsAbove);
        AddUnused(unusedByPlace[0]);
        foreach (var (index, (imported, id)) in import.Files.Zip(parser.NewIds()).Index())
        {
            cancel.ThrowIfCancellationRequested();
            AddQuestion(imported, id);
            AddUnused(unusedByPlace[index + 1]);
        }

        // A skipped question is shown once, with its text.
        var notes = _notes.Except(_unused.Select(row => row.Text.Note).OfType<Note>()).OrderBy(note => note.Line);
        return new ImportPreview(file, [.. notes], _rows.Count == 0 ? DescribeProblem() : null)
        {
            Rows = [.. _rows],
            Unused = [.. _unused],
            Pictures = import.Pictures,
            Layout = import.Layout,
            ColumnParts = import.ColumnParts,
        };
    }

    private static string ComputeHash(Question question) =>
        Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(OwnQuestions.GetTextWithoutId(question))));

    private string? DescribeProblem()
    {
        var note = import.Problem ?? _notes.LastOrDefault();

        // Notes about the whole file have line 1, so that number isn't shown.
        return note is { Line: > 1 } ? $"Line {note.Line}: {note.What}" : note?.What;
    }

    private void AddUnused(IEnumerable<UnusedText> texts)
    {
        foreach (var text in texts)
        {
            _unused.Add(new UnusedRow(text, NextPosition));
        }
    }

    private void AddQuestion(ImportedFile imported, string id)
    {
        var parsed = parser.Parse(id, imported.WithId(id).Text);
        if (file.Team is null)
        {
            parsed = AdaptForLearner(parsed, id);
        }

        if (parsed.Question is { } question)
        {
            var isFirstCopy = _seenHashes.Add(ComputeHash(question));
            if (isFirstCopy)
            {
                var idInFile = $"{OwnQuestions.Module}/{imported.Name}";
                _rows.Add(new GridRow(question) { IsSelected = true, IdInFile = idInFile, Position = NextPosition });
                return;
            }
        }

        AddSkipped(imported, parsed.Problem ?? "It repeats an earlier question.");
    }

    private void AddSkipped(ImportedFile imported, string reason)
    {
        var note = new Note(imported.Line, $"“{imported.Name.Replace('-', ' ')}” was skipped. {reason}");
        var source = new SourceText(imported.Line, QuestionSource.GetBody(imported.Text)) { IsMarkdown = true };
        _notes.Add(note);
        AddUnused([new UnusedText(source, UnusedReason.ForSkipped(reason), _rows.Count) { Note = note }]);
    }

    private QuestionParseResult AdaptForLearner(QuestionParseResult parsed, string id)
    {
        if (parsed.Variant is { } variant)
        {
            parsed = parser.Parse(id, ImportedFile.OfVariant(variant).Text);
            _notes.Add(new Note(Line: 1, $"The numbers of “{variant.Title}” varied. Now they stay the same."));
        }

        return parsed.Question switch
        {
            DrillQuestion => new QuestionParseResult(null, "Your own questions can't run a simulation."),
            CodeQuestion => new QuestionParseResult(null, "Your own questions can't be coding exercises."),
            _ => parsed,
        };
    }
}
