using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Questions;
using Interview.Playback.Formatting;
using Interview.Questions;

namespace Interview.Web.Library.Questions.Grid;

/// <summary>Applies an edit to rows of the grid, all or none.</summary>
/// <param name="save">Stores edits, and returns an error message or null.</param>
internal sealed class GridEditor(OwnQuestions parser, Func<IEnumerable<TeamQuestionEdit>, Task<string?>> save)
{
    public async Task<GridResult> Edit(IReadOnlyList<GridRow> rows, RowEdit edit)
    {
        var after = new Dictionary<GridRow, Question>();
        var keptKindCount = 0;
        foreach (var row in rows)
        {
            var result = parser.Parse(row.Question.Id, edit.Apply(row));
            if (result.Question is not { } question)
            {
                return new GridResult($"Nothing was changed. {result.Problem} {result.Advice}");
            }

            if (question.ContentHash != row.Question.ContentHash)
            {
                after[row] = question;
            }

            if (edit.Kind is not null && question.Kind != edit.Kind)
            {
                keptKindCount++;
            }
        }

        var before = after.Keys.ToDictionary(row => row, row => row.Question);
        if (await Apply(after) is { } error)
        {
            return new GridResult(error);
        }

        var message = after.Count == 1
            ? $"Changed “{after.Values.Single().Title}”"
            : $"Changed {Numbers.Pluralize(after.Count, "question")}.";
        if (keptKindCount > 0)
        {
            message += $" {keptKindCount} can't become that kind without a different answer.";
        }

        return after.Count == 0
            ? new GridResult(message)
            : new GridResult(message) { Undo = () => Apply(before), Redo = () => Apply(after) };
    }

    private async Task<string?> Apply(Dictionary<GridRow, Question> changes)
    {
        var edits = changes.Select(change => new TeamQuestionEdit(change.Value, change.Key.Question.ContentHash))
            .ToList();
        if (await save(edits) is { } error)
        {
            return error;
        }

        foreach (var (row, question) in changes)
        {
            row.Question = question;
        }

        return null;
    }
}
