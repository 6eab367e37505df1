using Interview.Questions.Kinds.Code;
using Interview.Questions.Reading;
using Interview.Simulation.Scenarios;

namespace Interview.Questions.Checking;

/// <summary>Validates a question's scenario references without running the scenarios.</summary>
internal static class QuestionChecks
{
    /// <summary>Reports invalid names or settings in a scenario link or check, and unevaluated formulas.</summary>
    public static void Check(Question question, int scenarioLine, FaultList faults)
    {
        if (question.Scenario is { } link)
        {
            foreach (var problem in ScenarioLink.FindProblems(link))
            {
                faults.Add(scenarioLine, $"The scenario link does not work: {problem}", "Correct the link.");
            }
        }

        AnswerSettingChecks.Check(question, scenarioLine, faults);
        if (question.Check is { } check)
        {
            CheckNames(check, faults);
        }

        if (question is not CodeQuestion)
        {
            RawFormulas.Check(question, faults);
        }
    }

    private static void CheckNames(Check check, FaultList faults)
    {
        var scenario = ScenarioCatalog.Find(check.Scenario);
        if (scenario is null)
        {
            var known = string.Join(", ", ScenarioCatalog.All.Select(other => other.Id));
            faults.Add(
                check.Line, $"The check names an unknown scenario: \"{check.Scenario}\".", $"Scenarios are {known}.");
            return;
        }

        foreach (var problem in Settings.Read(scenario, check.With).Notices)
        {
            faults.Add(check.Line, $"The check cannot be set up: {problem}", "Correct its with:.");
        }

        var facts = scenario.Facts.Select(fact => fact.Name).ToList();
        foreach (var name in check.Expect.Keys.Where(name => !facts.Contains(name)))
        {
            faults.Add(
                check.Line,
                $"The check expects \"{name}\", which {scenario.Id} does not compute.",
                $"It computes {string.Join(", ", facts)}.");
        }
    }
}
