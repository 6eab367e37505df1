namespace Interview.Web.Library.Questions;

/// <summary>Orders a list as a saved URL's <c>sort</c> asks. Up to release 1.2, the list's columns had links.</summary>
internal static class LegacyQuestionSort
{
    /// <summary>A minus sign before the column means ascending. An unknown column leaves the order as it is.</summary>
    public static IEnumerable<QuestionRow> Apply(IEnumerable<QuestionRow> rows, string? sort)
    {
        Func<QuestionRow, object>? getValue = sort?.TrimStart('-') switch
        {
            "question" => row => row.Question.Title,
            "topic" => row => row.Topic,
            "kind" => row => row.Kind,
            "level" => row => row.Question.Level,
            "status" => row => row.Statuses[0],
            _ => null,
        };
        if (getValue is null)
        {
            return rows;
        }

        return sort!.StartsWith('-') ? rows.OrderBy(getValue) : rows.OrderByDescending(getValue);
    }
}
