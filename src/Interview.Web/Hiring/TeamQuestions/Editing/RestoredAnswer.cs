namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>Puts a browser's restored texts back beside the options and the key that they were typed with.</summary>
/// <remarks>The browser knows a field only by its position, where a colleague may have put another option.</remarks>
internal static class RestoredAnswer
{
    /// <summary>Gives the form the earlier answer with the restored texts, if any of them is in the answer.</summary>
    /// <param name="loaded">The form before the browser restored anything.</param>
    /// <param name="earlier">The answer that the page showed while the texts were typed.</param>
    public static void Rebase(QuestionForm form, QuestionForm loaded, QuestionForm earlier)
    {
        if (form.DescribeAnswer() == loaded.DescribeAnswer())
        {
            return;
        }

        earlier.Number = Pick(form.Number, loaded.Number, earlier.Number);
        earlier.Tolerance = Pick(form.Tolerance, loaded.Tolerance, earlier.Tolerance);
        earlier.ModelAnswer = Pick(form.ModelAnswer, loaded.ModelAnswer, earlier.ModelAnswer);
        foreach (var (row, loadedRow, earlierRow) in ListRows(form).Zip(ListRows(loaded), ListRows(earlier)))
        {
            earlierRow.Text = Pick(row.Text, loadedRow.Text, earlierRow.Text);
            earlierRow.Note = Pick(row.Note, loadedRow.Note, earlierRow.Note);
        }

        form.TakeAnswer(earlier);
    }

    private static string Pick(string current, string loaded, string earlier) => current == loaded ? earlier : current;

    private static IEnumerable<QuestionFormRow> ListRows(QuestionForm form) => form.Options.Concat(form.Rubric);
}
