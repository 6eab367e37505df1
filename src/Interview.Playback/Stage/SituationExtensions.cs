using Interview.Questions.Stories;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Stage;

/// <summary>Maps settings to a situation, and back.</summary>
public static class SituationExtensions
{
    /// <summary>The situation with exactly these settings, or null.</summary>
    internal static Situation? FindSituation(this ScenarioStory story, IScenario scenario, Settings settings) =>
        story.Situations.FirstOrDefault(
            situation => Settings.Read(scenario, situation.Settings).Settings.Equals(settings));

    /// <summary>The situation whose written moments tell this very run, or null if the narrator has to.</summary>
    internal static Situation? FindWritten(
        this ScenarioStory story, IScenario scenario, Settings settings, ulong seed, string selection)
    {
        if (seed != SituationRunCache.Seed || selection.Length > 0)
        {
            return null;
        }

        return story.FindSituation(scenario, settings) is { Moments.IsEmpty: false } situation ? situation : null;
    }

    /// <summary>The labels of the settings and their values, as the widget's controls show them.</summary>
    internal static SettingWords GetSettingWords(this ScenarioStory? story)
    {
        if (story is null)
        {
            return SettingWords.None;
        }

        var labels = story.Controls.Select(control => KeyValuePair.Create(control.Key, WithoutNote(control.Value)));
        return new SettingWords(story.Words.SetItems(labels));

        static string WithoutNote(string text) => text.Split(ScenarioStory.NoteSeparator)[0];
    }

    /// <summary>The URL of a situation's page.</summary>
    public static string GetUrl(this Situation situation, IScenario scenario) =>
        $"/scenarios/{scenario.Id}?{Settings.Read(scenario, situation.Settings).Settings.Query}";
}
