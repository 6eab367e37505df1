using Interview.Questions;

namespace Interview.Web.Library.Topics;

/// <summary>Joins a topic to its scenario.</summary>
internal static class TopicScenarios
{
    /// <summary>Finds the scenario that lists the topic earliest among its topics, or null if none lists it.</summary>
    public static ScenarioText? Find(QuestionBank bank, string topic) => bank.Scenarios
        .Where(scenario => scenario.Topics.Contains(topic, StringComparer.Ordinal))
        .MinBy(scenario => scenario.Topics.IndexOf(topic, 0, StringComparer.Ordinal));
}
