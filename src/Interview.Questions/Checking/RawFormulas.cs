using Interview.Questions.Families;
using Interview.Questions.Reading;

namespace Interview.Questions.Checking;

/// <summary>Finds formulas that aren't evaluated, which learners would see as raw text.</summary>
internal static class RawFormulas
{
    private const string Start = "{=";

    /// <summary>Reports each unevaluated formula in a question.</summary>
    public static void Check(Question question, FaultList faults)
    {
        var text = question.Family is null ? question.Source : VariantText.StripPlaceholders(question.Source);
        var index = text.IndexOf(Start, StringComparison.Ordinal);
        while (index >= 0)
        {
            faults.Add(
                1 + text.AsSpan(0, index).Count('\n'),
                "A formula is not computed, and is shown as it is written.",
                "Give the file a vary:, and write the formula as {= n + 1}, without other braces or empty lines.");
            index = text.IndexOf(Start, index + Start.Length, StringComparison.Ordinal);
        }
    }
}
