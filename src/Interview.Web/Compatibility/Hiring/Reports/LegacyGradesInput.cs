using Interview.Data.Teams.Reports;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.Reports;

/// <summary>All of a candidate's grades, as posted by the form from earlier releases.</summary>
internal sealed class LegacyGradesInput
{
    /// <summary><c>on</c> if the member only read the answers without grading them.</summary>
    [FromForm]
    public string? Reads { get; init; }

    /// <summary>The indexes of the graded answers.</summary>
    [FromForm(Name = "place")]
    public required FormValue[] Places { get; init; }

    /// <summary>The raw form. Rubric fields are named after their answer's index, so they can't be bound.</summary>
    public required IFormCollection Form { get; init; }

    /// <summary>The grades. Empty if the member is only reading, and null if the input is invalid.</summary>
    public List<RubricGrade>? ToGrades()
    {
        if (Reads == "on")
        {
            return [];
        }

        var grades = new List<RubricGrade>();
        foreach (var text in Places.Select(formValue => formValue.Text))
        {
            var found = Form[$"found-{text}"].Select(FormText.ParseInt).ToList();
            if (FormText.ParseInt(text) is not { } index || found.Contains(null))
            {
                return null;
            }

            grades.Add(new RubricGrade(index, [.. found.OfType<int>()]));
        }

        return grades;
    }
}
