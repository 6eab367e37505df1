using System.Collections.Immutable;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>Brings a colleague's edits into a member's form, field by field.</summary>
internal sealed class QuestionFormMerge(QuestionForm basis, QuestionForm theirs, QuestionForm mine)
{
    private readonly List<Action> _changes = [];
    private bool _hasConflict;

    /// <summary>Returns false, and changes nothing, if both have changed the same field.</summary>
    public bool TryApply()
    {
        Merge(form => form.Title, text => mine.Title = text);
        Merge(form => form.Topic, text => mine.Topic = text);
        Merge(form => form.TeamTopic, text => mine.TeamTopic = text);
        Merge(form => form.Level, text => mine.Level = text);
        Merge(form => form.Points, text => mine.Points = text);
        Merge(form => form.Minutes, text => mine.Minutes = text);
        Merge(form => form.Prompt, text => mine.Prompt = text);
        Merge(form => form.Explanation, text => mine.Explanation = text);
        Merge(form => form.FollowUps, text => mine.FollowUps = text);
        Merge(form => form.RedFlags, text => mine.RedFlags = text);
        Merge(form => $"{form.KeepsOrder}", _ => mine.KeepsOrder = theirs.KeepsOrder);
        Merge(form => form.DescribeHiddenParts(), _ => mine.TakeHiddenParts(theirs));
        MergeAnswer();
        if (!_hasConflict)
        {
            _changes.ForEach(change => change());
        }

        return !_hasConflict;
    }

    private static List<QuestionFormRow> ListFilled(ImmutableArray<QuestionFormRow> rows) =>
        [.. rows.Where(row => row.HasContent)];

    private static string Describe(ImmutableArray<QuestionFormRow> rows) =>
        string.Join('\n', ListFilled(rows).Select(row => row.ToMarkdown($"{row.IsCorrect}")));

    private static string DescribeAnswer(QuestionForm form) =>
        $"{form.Number}|{form.Tolerance}|{form.Truth}|{form.ModelAnswer}|"
        + $"{Describe(form.Options)}|{Describe(form.Rubric)}";

    private void MergeAnswer()
    {
        // Another kind has other fields, so it would hide an edit to the answer.
        _hasConflict |= theirs.Kind != basis.Kind && DescribeAnswer(mine) != DescribeAnswer(basis);
        _hasConflict |= mine.Kind != basis.Kind && DescribeAnswer(theirs) != DescribeAnswer(basis);
        Merge(form => form.Kind, text => mine.Kind = text);
        Merge(form => form.Number, text => mine.Number = text);
        Merge(form => form.Tolerance, text => mine.Tolerance = text);
        Merge(form => form.Truth, text => mine.Truth = text);
        Merge(form => form.ModelAnswer, text => mine.ModelAnswer = text);
        MergeRows(form => form.Options, rows => mine.Options = rows);
        MergeRows(form => form.Rubric, rows => mine.Rubric = rows);
    }

    private void MergeRows(
        Func<QuestionForm, ImmutableArray<QuestionFormRow>> get, Action<ImmutableArray<QuestionFormRow>> set)
    {
        // Once a row is added, removed, or moved, a position no longer says which row it is.
        var texts = ListFilled(get(basis)).ConvertAll(row => row.Text);
        if (!new[] { theirs, mine }.All(form => HasSameRows(texts, ListFilled(get(form)))))
        {
            Merge(form => Describe(get(form)), _ => set(get(theirs)));
            return;
        }

        var pairs = ListFilled(get(mine)).Zip(ListFilled(get(theirs))).ToList();
        Merge(
            form => string.Concat(ListFilled(get(form)).Select(row => row.IsCorrect)),
            _ => pairs.ForEach(pair => pair.First.IsCorrect = pair.Second.IsCorrect));
        foreach (var (index, (myRow, theirRow)) in pairs.Index())
        {
            Merge(form => ListFilled(get(form))[index].Text, _ => myRow.TakeText(theirRow));
            Merge(form => ListFilled(get(form))[index].Note, text => myRow.Note = text);
            Merge(form => ListFilled(get(form))[index].Run, text => myRow.Run = text);
        }
    }

    private static bool HasSameRows(List<string> texts, List<QuestionFormRow> rows) =>
        rows.Count == texts.Count
        && rows.Index().All(row => texts[row.Index] == row.Item.Text || !texts.Contains(row.Item.Text));

    private void Merge(Func<QuestionForm, string> get, Action<string> set)
    {
        var before = get(basis).Trim();
        var theirText = get(theirs).Trim();
        var myText = get(mine).Trim();
        if (theirText != before && theirText != myText)
        {
            _hasConflict |= myText != before;
            _changes.Add(() => set(theirText));
        }
    }
}
