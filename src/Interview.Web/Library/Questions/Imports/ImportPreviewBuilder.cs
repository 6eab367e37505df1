using System.Security.Cryptography;
using System.Text;
using Interview.Data.Questions;
using Interview.Exchange;
using Interview.Exchange.Unused;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Drills;

namespace Interview.Web.Library.Questions.Imports;

/// <summary>Parses an import's question files. A question that can't be imported becomes unused text.</summary>
internal sealed class ImportPreviewBuilder(OwnQuestions parser, ImportFile file, Import import)
{
    private readonly List<ImportRow> _rows = [];
    private readonly List<UnusedText> _unused = [];
    private readonly List<Note> _notes = [.. import.Notes];
    private readonly Dictionary<string, ImportRow> _rowsByHash = [with(StringComparer.Ordinal)];

    public ImportPreview Build(CancellationToken cancel)
    {
        var unusedByIndex = import.Unused.ToLookup(text => text.QuestionsAbove);
        _unused.AddRange(unusedByIndex[0]);
        foreach (var (index, (imported, id)) in import.Files.Zip(parser.NewIds()).Index())
        {
            cancel.ThrowIfCancellationRequested();
            AddQuestion(imported, id);
            _unused.AddRange(unusedByIndex[index + 1]);
        }

        // A skipped question is shown once, with its text.
        var notes = _notes.Except(_unused.Select(text => text.Note).OfType<Note>())
            .Where(note => note != import.Problem)
            .OrderBy(note => note.Line);
        var setText = file.Team is null ? null : import.SetText;
        return new ImportPreview(file, [.. notes], _rows.Count == 0 && setText is null ? DescribeProblem() : null)
        {
            SetText = setText,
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

    private void AddQuestion(ImportedFile imported, string id)
    {
        var parsed = parser.Parse(id, imported.Fixable is { LacksKey: true } unkeyed
            ? unkeyed.WriteForPreview(id)
            : imported.WithId(id).Text);
        if (file.Team is null)
        {
            parsed = AdaptForLearner(parsed, id);
        }

        if (parsed.Question is not { } question)
        {
            AddSkipped(imported, $"{parsed.Problem} {parsed.Advice}".TrimEnd());
            return;
        }

        var hash = ComputeHash(question) + (imported.Fixable is { LacksKey: true } ? "-unkeyed" : "");
        var row = new ImportRow(question, hash)
        {
            IdInFile = $"{OwnQuestions.SubjectSlug}/{imported.Name}",
            Line = imported.Line,
            Doubts = imported.Doubts,
            Fixable = imported.Fixable,
        };
        if (_rowsByHash.TryAdd(hash, row))
        {
            _rows.Add(row);
        }
        else
        {
            AddSkipped(imported, "It repeats an earlier question.");
        }

        if (imported.PathInSet is { } path)
        {
            _rowsByHash[hash].PathsInSet.Add(path);
        }
    }

    private void AddSkipped(ImportedFile imported, string reason)
    {
        var note = new Note(imported.Line, $"“{imported.Name.Replace('-', ' ')}” was skipped. {reason}");
        var source = new SourceText(
            imported.Line, QuestionSource.GetBody(imported.Text))
        { Location = imported.PathInSet };
        _notes.Add(note);
        _unused.Add(new UnusedText(source, UnusedReason.ForSkipped(reason), _rows.Count) { Note = note });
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
