using Interview.Data.Hiring.Reports;
using Interview.Web.Library.Questions;

namespace Interview.Web.Hiring.Reports;

/// <summary>Explains why an assessment question needs review.</summary>
internal static class ItemConcern
{
    /// <summary>The reason as a sentence, or null if chance can explain the question's figures.</summary>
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

        if (QuizItemAnalysis.Of(item).ReviewReason is { } review)
        {
            return $"{review}.";
        }

        return null;
    }
}
