using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.SingleChoice;
using Interview.Questions.Reading;

namespace Interview.Questions.Checking;

/// <summary>Checks a question's <c>answer-sets</c> against its scenario.</summary>
internal static class AnswerSettingChecks
{
    private const string Advice = "Correct it, or remove it.";

    public static void Check(Question question, int line, FaultList faults)
    {
        if (FindProblem(question) is { } problem)
        {
            faults.Add(line, $"The key \"{AnswerSettings.Key}\" {problem}.", Advice);
        }
    }

    /// <summary>Checks every variant of a family, which is too slow to do while the bank loads.</summary>
    public static IEnumerable<Fault> CheckVariants(Question question)
    {
        if (question.Family?.Variants.Select(FindProblem).OfType<string>().FirstOrDefault() is { } problem)
        {
            yield return new Fault(
                QuestionIds.GetFilePath(question.Id),
                question.Family.Line,
                $"In one variant, the key \"{AnswerSettings.Key}\" {problem}.",
                Advice);
        }
    }

    private static string? FindProblem(Question question)
    {
        var hasKey = question is NumericQuestion { AnswerSetting: not null }
            or SingleChoiceQuestion { OptionSettings.IsEmpty: false };
        if (!hasKey)
        {
            return null;
        }

        if (question.Scenario is null || !ScenarioLink.FindProblems(question.Scenario).IsEmpty)
        {
            return "needs a working scenario link";
        }

        if (question is SingleChoiceQuestion choice)
        {
            if (choice.OptionSettings.Length != choice.Options.Length)
            {
                return $"needs one entry for each of the {choice.Options.Length} options";
            }

            var invalid = choice.OptionSettings.FirstOrDefault(
                changes => changes != AnswerSettings.None && AnswerSettings.Apply(choice, changes) is null);
            if (invalid is not null)
            {
                return $"has \"{invalid}\", which the scenario doesn't accept";
            }
        }

        if (AnswerSettings.FindCorrect(question) is null)
        {
            return "doesn't turn the correct answer into a setting that the scenario accepts";
        }

        return null;
    }
}
