using Interview.Data.Hiring.Reports;
using Interview.Web.Library.Questions;

namespace Interview.Web.Hiring.Reports;

/// <summary>Explains why an assessment question needs review.</summary>
internal static class ItemConcern
{
    /// <summary>The reason as a sentence, or null if nothing stands out or too few candidates have answered.</summary>
    public static string? Describe(ItemReport item)
    {
        if (item.Correction is { IsLeftOut: true })
        {
            return null;
        }

        if (item.CommonMistake is not null)
        {
            return "Your strongest candidates agree on another answer. Check the key.";
        }

        if (new QuizItemAnalysis(item.Question, item.Statistics).ReviewReason is { } review)
        {
            return $"{review}.";
        }

        return null;
    }
}
