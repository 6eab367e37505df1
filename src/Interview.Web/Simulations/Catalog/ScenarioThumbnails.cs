using System.Collections.Concurrent;
using Interview.Playback.Stage;
using Interview.Questions;
using Interview.Simulation.Scenarios;

namespace Interview.Web.Simulations.Catalog;

/// <summary>The thumbnail on each scenario's card: one moment of its first situation. Each is computed once.</summary>
internal sealed class ScenarioThumbnails(QuestionBank bank, SituationRunCache runs)
{
    private readonly ConcurrentDictionary<IScenario, string> _cache = new();

    public static string GetUrl(IScenario scenario) => $"/scenarios/{scenario.Id}/still.json";

    public string GetJson(IScenario scenario) => _cache.GetOrAdd(scenario, Draw);

    private string Draw(IScenario scenario)
    {
        var story = bank.Stories.FirstOrDefault(story => story.Slug == scenario.Id);
        var settings = Settings.Read(scenario, story?.Situations[0].Settings ?? "").Settings;
        return StagedRun.Build(scenario, story, settings, runs.GetRun(scenario, settings)).Still;
    }
}
