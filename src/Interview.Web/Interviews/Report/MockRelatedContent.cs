using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Mocks;
using Interview.Simulation.Scenarios;

namespace Interview.Web.Interviews.Report;

/// <summary>The bank's content on a mock interview's topics.</summary>
internal static class MockRelatedContent
{
    private const int MaxQuestions = 3;

    /// <summary>Returns the easiest question on each of a mock's topics, up to three.</summary>
    public static IEnumerable<Question> ListQuestions(QuestionBank bank, MockInterview mock) => mock.Topics
        .Select(topic => bank.Questions
            .Where(question => question.Topic == topic && question is not CodeQuestion)
            .MinBy(question => question.Level))
        .OfType<Question>()
        .Take(MaxQuestions);

    /// <summary>Lists the distinct scenarios in a mock's drills, each with the settings of its first use.</summary>
    public static IEnumerable<(string Title, string Address)> ListScenarios(MockInterview mock)
    {
        var runs = mock.Stages.SelectMany(stage => stage.Prompts).Select(prompt => prompt.Run).OfType<string>();
        foreach (var run in runs.DistinctBy(GetScenarioName, StringComparer.Ordinal))
        {
            if (ScenarioCatalog.Find(GetScenarioName(run)) is { } scenario)
            {
                yield return (scenario.Title, ScenarioLink.GetUrl(run));
            }
        }

        static string GetScenarioName(string run) => run.Split('?')[0];
    }
}
