using Interview.Questions.Reading;

namespace Interview.Questions.Checking;

/// <summary>Finds broken references in a study plan.</summary>
internal static class PlanChecks
{
    /// <summary>Reports each topic, question, quiz and scenario that does not exist.</summary>
    public static void Check(ReadPlan plan, LinkTargets targets, FaultList faults)
    {
        foreach (var topic in plan.Topics.Where(topic => !targets.Topics.Contains(topic.Value)))
        {
            faults.Add(topic.Line, $"The topic \"{topic.Value}\" is unknown.", "Choose one from topics.yaml.");
        }

        foreach (var answer in plan.Answers.Where(answer => !IsQuestionOrQuiz(answer.Value, targets)))
        {
            faults.Add(
                answer.Line,
                $"There is no question or quiz \"{answer.Value}\".",
                "Write the id of a question, or the file name of a quiz without its extension.");
        }

        foreach (var scenario in plan.Scenarios)
        {
            foreach (var problem in ScenarioLink.FindProblems(scenario.Value))
            {
                faults.Add(
                    scenario.Line, $"The scenario \"{scenario.Value}\" does not work: {problem}", "Correct it.");
            }
        }
    }

    private static bool IsQuestionOrQuiz(string name, LinkTargets targets) =>
        targets.Questions.Contains(name) || targets.Quizzes.Contains(name);
}
