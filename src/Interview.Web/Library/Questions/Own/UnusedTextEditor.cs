using System.Collections.Immutable;
using Interview.Data.Questions;
using Interview.Data.Teams.Items;
using Interview.Exchange;
using Interview.Exchange.Unused;
using Interview.Playback.Formatting;
using Interview.Questions;
using Interview.Web.Library.Questions.Grid;

namespace Interview.Web.Library.Questions.Own;

/// <summary>Turns a preview's unused text into questions, or adds it to answers. What fails stays unused.</summary>
internal sealed class UnusedTextEditor(OwnQuestions parser, ImportPreview preview)
{
    private string? _problem;

    /// <summary>Finds the question that the text follows, unless an import can't change that one.</summary>
    public static GridRow? FindRowAbove(ImportPreview preview, UnusedRow unused)
    {
        if (unused.Text.Reason == UnusedReason.OtherSheet)
        {
            return null;
        }

        var row = preview.Rows.LastOrDefault(row => row.Position < unused.Position);
        return row?.State == ItemState.Retired ? null : row;
    }

    public GridResult MakeQuestions(IReadOnlyList<UnusedRow> texts)
    {
        if (preview.Rows.Length + texts.Count > OwnQuestions.MaxQuestions)
        {
            return new GridResult($"An import can have up to {OwnQuestions.MaxQuestions:N0} questions.");
        }

        var before = new Snapshot(preview);
        var newRows = new Dictionary<UnusedRow, GridRow>();
        foreach (var (unused, id) in texts.Intersect(preview.Unused).Zip(parser.NewIds()))
        {
            if (CreateQuestion(unused.Text.Source, id) is { } question)
            {
                newRows[unused] = new GridRow(question) { IsSelected = true, Position = unused.Position };
            }
        }

        new ImportMatcher(parser, preview.Existing.ListUnmatched(preview.Rows), ImmutableHashSet<string>.Empty)
            .Match([.. newRows.Values], CancellationToken.None);
        preview.Rows = [.. preview.Rows.Concat(newRows.Values).OrderBy(row => row.Position)];
        return Finish(before, [.. newRows.Keys], $"Made {Numbers.Pluralize(newRows.Count, "question")}.");
    }

    public GridResult AddToAnswers(IReadOnlyList<UnusedRow> texts)
    {
        var before = new Snapshot(preview);
        var added = new List<UnusedRow>();
        var rows = new HashSet<GridRow>();
        foreach (var unused in texts.Intersect(preview.Unused))
        {
            var row = FindRowAbove(preview, unused);
            if (row is null)
            {
                continue;
            }

            if (TryAppend(row, unused.Text.Source))
            {
                added.Add(unused);
                rows.Add(row);
            }
        }

        var message = rows.Count == 1
            ? $"Added it to the answer of “{rows.Single().Question.Title}”"
            : $"Added text to {Numbers.Pluralize(rows.Count, "answer")}.";
        return Finish(before, added, message);
    }

    private GridResult Finish(Snapshot before, List<UnusedRow> used, string message)
    {
        if (used.Count == 0)
        {
            return new GridResult($"Nothing was changed. {_problem}");
        }

        preview.Unused = [.. preview.Unused.Except(used)];
        var after = new Snapshot(preview);
        if (_problem is not null)
        {
            message += $" Some text is still unused. {_problem}";
        }

        return new GridResult(message) { Undo = before.Restore, Redo = after.Restore };
    }

    private Question? CreateQuestion(SourceText source, string id)
    {
        try
        {
            var files = UnusedTextConverter.ListQuestions(source, id, OwnQuestionImporter.Defaults);
            var results = files.Select(file => parser.Parse(id, file)).ToList();
            return GetQuestionOrRecordProblem(results.Find(result => result.Question is not null) ?? results[^1]);
        }
        catch (UnreadableException error)
        {
            _problem = error.Message;
            return null;
        }
    }

    private bool TryAppend(GridRow row, SourceText source)
    {
        try
        {
            var markdown = UnusedTextConverter.ToMarkdown(source);
            return row.TryChangeAllVersions(question => AppendToAnswer(question, markdown));
        }
        catch (UnreadableException error)
        {
            _problem = error.Message;
            return false;
        }
    }

    private Question? AppendToAnswer(Question question, string markdown)
    {
        var source = QuestionSource.AppendToAnswer(question.Source, markdown);
        return GetQuestionOrRecordProblem(parser.Parse(question.Id, source));
    }

    private Question? GetQuestionOrRecordProblem(QuestionParseResult result)
    {
        _problem ??= result.Problem;
        return result.Question;
    }

    private sealed class Snapshot(ImportPreview preview)
    {
        private readonly ImmutableArray<UnusedRow> _unused = preview.Unused;

        private readonly List<(GridRow Row, Question Original, Question Question, ImportMatch? Match)> _rows =
            [.. preview.Rows.Select(row => (row, row.Original, row.Question, row.Match))];

        public Task<string?> Restore()
        {
            foreach (var (row, original, question, match) in _rows)
            {
                row.Original = original;
                row.Question = question;
                row.Match = match;
            }

            preview.Rows = [.. _rows.Select(saved => saved.Row)];
            preview.Unused = _unused;
            return Task.FromResult<string?>(null);
        }
    }
}
