using Interview.Questions.Kinds.Numeric;

namespace Interview.Questions.Checking;

/// <summary>Finds named numeric mistakes that have the same value.</summary>
internal static class MistakeValues
{
    /// <summary>Reports the first number that two listed wrong answers share, in a question or its variants.</summary>
    public static IEnumerable<Fault> FindFaults(Question question) =>
        (question.Family?.Variants ?? [question]).OfType<NumericQuestion>()
            .SelectMany(variant => variant.Mistakes.GroupBy(mistake => mistake.Value.Value))
            .Where(same => same.Skip(1).Any())
            .Take(1)
            .Select(same => new Fault(
                QuestionIds.GetFilePath(question.Id),
                1,
                $"{same.First().Value} stands for {JoinNames(same)}.",
                "Make each mistake produce a different number, or keep one of them."));

    private static string JoinNames(IEnumerable<NumericMistake> mistakes) =>
        string.Join(" and ", mistakes.Select(mistake => $"\"{mistake.Misconception}\""));
}
