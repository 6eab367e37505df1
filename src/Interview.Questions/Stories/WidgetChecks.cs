using Interview.Questions.Reading;
using Interview.Simulation.Scenarios;

namespace Interview.Questions.Stories;

/// <summary>Checks the controls, legend, and challenges in a scenario's file.</summary>
internal static class WidgetChecks
{
    private static readonly string[] Outcomes = ["holds", "breaks", "unavailable", "lucky"];

    public static void CheckLabels(ScenarioStory? story, IScenario scenario, FaultList faults)
    {
        var keys = story?.Controls.Select(control => control.Key).ToList() ?? [];
        foreach (var key in keys.Where(key => !StoryChecks.IsSetting(scenario, key)))
        {
            faults.Add(1, $"\"{key}\" under controls isn't a setting.", "Write a setting, or setting=value.");
        }

        var mainControls = keys.Count(key => !key.Contains('=', StringComparison.Ordinal));
        if (mainControls is 1 or > 4)
        {
            faults.Add(1, "A widget has two to four main controls.", "The others appear under More settings.");
        }

        foreach (var key in story?.Legend.Keys.Except(Outcomes, StringComparer.Ordinal) ?? [])
        {
            faults.Add(1, $"\"{key}\" under legend isn't an outcome.", "Write holds, breaks, unavailable, or lucky.");
        }
    }

    /// <summary>Proves that each challenge can be solved, and isn't solved by just setting it up.</summary>
    public static void RunChallenges(ScenarioStory? story, FaultList faults)
    {
        if (story is null || ScenarioCatalog.Find(story.Slug) is not { } scenario)
        {
            return;
        }

        foreach (var challenge in story.Challenges)
        {
            if (challenge.FindHint(challenge.Solution, Run, challenge.SolutionSelection) is { } hint)
            {
                faults.Add(challenge.Line, $"The solution doesn't solve \"{challenge.Id}\": {hint}", "Correct it.");
            }

            var start = Settings.Read(scenario, $"{challenge.Setup}&{story.Defaults}").Settings;
            if (challenge.FindHint(start, Run) is null)
            {
                faults.Add(challenge.Line, $"\"{challenge.Id}\" is solved from the start.", "Add a requirement.");
            }
        }

        ScenarioRun Run(Settings settings) => scenario.Run(settings, seed: 1);
    }
}
