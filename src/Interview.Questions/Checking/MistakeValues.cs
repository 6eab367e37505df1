using Interview.Questions.Kinds.Numeric;

namespace Interview.Questions.Checking;

/// <summary>Finds named numeric mistakes that have the same value.</summary>
internal static class MistakeValues
{
    /// <summary>Reports the first number that two listed wrong answers share, in a question or its variants.</summary>
    public static IEnumerable<Fault> FindFaults(Question question)
    {
        var variants = question.Family?.Variants ?? [question];
        var duplicates = variants
            .OfType<NumericQuestion>()
            .SelectMany(variant => variant.Mistakes.GroupBy(mistake => mistake.Value.Value))
            .FirstOrDefault(group => group.Count() > 1);
        if (duplicates is not null)
        {
            yield return new Fault(
                QuestionIds.GetFilePath(question.Id),
                1,
                $"{duplicates.First().Value} stands for {JoinNames(duplicates)}.",
                "Make each mistake produce a different number, or keep one of them.");
        }
    }

    private static string JoinNames(IEnumerable<NumericMistake> mistakes) =>
        string.Join(" and ", mistakes.Select(mistake => $"\"{mistake.Misconception}\""));
}
