namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>An option or a rubric point that was removed from a question, and can be put back.</summary>
public sealed class RemovedFormRow
{
    private readonly QuestionFormRow _row;
    private readonly RemovedPlaces _places;
    private readonly int _place;
    private readonly bool _isOption;

    /// <summary>Notes a row of the form before it's removed.</summary>
    internal RemovedFormRow(QuestionForm form, QuestionFormRow row, RemovedPlaces places)
    {
        _row = row;
        _isOption = form.Options.Contains(row);
        _places = places;
        _place = places.Add((_isOption ? form.Options : form.Rubric).IndexOf(row));
    }

    /// <summary>Puts the row back into the question's current form. Returns why that's impossible, or null.</summary>
    internal string? PutBack(QuestionForm? form)
    {
        if (form is null || (_isOption ? !form.HasOptions : form.Kind != QuestionForm.Open))
        {
            return "That can't be undone, because the question has become another kind.";
        }

        var rows = _isOption ? form.Options : form.Rubric;
        if (rows.Any(other => other.Text == _row.Text && other.Note == _row.Note))
        {
            return "The question already has that again.";
        }

        if (rows.LastOrDefault(other => !other.HasContent) is not { } spare)
        {
            return "That can't be undone, because the list is full.";
        }

        // Another option may have become the only correct one.
        _row.IsCorrect &= form.Kind != QuestionForm.SingleChoice || !rows.Any(other => other.IsCorrect);
        rows = rows.Remove(spare);
        var end = rows.ToList().FindLastIndex(other => other.HasContent) + 1;
        rows = rows.Insert(Math.Min(_places.Restore(_place), end), _row);
        if (_isOption)
        {
            form.Options = rows;
        }
        else
        {
            form.Rubric = rows;
        }

        return null;
    }
}
