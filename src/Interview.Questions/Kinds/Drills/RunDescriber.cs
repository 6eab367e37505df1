using System.Net;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Questions.Kinds.Drills;

/// <summary>Describes runs in text, with a replay link.</summary>
internal static class RunDescriber
{
    private const int MaxShown = 30;

    /// <summary>A run of a drill: the settings that were changed, or the steps one by one.</summary>
    public static RichText Describe(BreakDrill drill, RunId run, DrillQuestion question)
    {
        var fitsDrill = drill.Refuse(run) is null;
        var parts = fitsDrill ? DescribeParts(drill, run, question) : [$"A run of {run.Scenario}"];
        var link = $"/scenarios/{Uri.EscapeDataString(run.Scenario)}?run={RunLink.Write(run)}";
        var items = string.Concat(
            parts.Select(question.Phrases.DescribeStep).Select(part => $"<li>{WebUtility.HtmlEncode(part)}</li>"));
        return new RichText(
            $"<ol class=\"run-steps\">{items}</ol><p><a href=\"{WebUtility.HtmlEncode(link)}\">Play this run</a></p>",
            string.Join('\n', parts));
    }

    private static List<string> DescribeParts(BreakDrill drill, RunId run, DrillQuestion question)
    {
        var parts = drill is RunDrill
            ? DescribeSteps((IPlayableScenario)drill.Scenario, drill.Settings, run).Select(question.Phrases.Reword)
            : DescribeChanges(drill, run, question.SettingWords);
        var shown = parts.Take(MaxShown).ToList();
        var rest = run.Choices.Length - MaxShown;
        if (rest > 0)
        {
            shown.Add($"and {ProseNumber.Count(rest, "more step")}");
        }

        return shown;
    }

    private static IEnumerable<string> DescribeSteps(IPlayableScenario scenario, Settings settings, RunId run)
    {
        var playback = scenario.Steered(settings, []);
        foreach (var choice in run.Choices)
        {
            yield return playback.Options.First(option => option.Choice == choice).Name;
            playback.Choose(choice);
        }
    }

    private static List<string> DescribeChanges(BreakDrill drill, RunId run, SettingWords settingWords)
    {
        var settings = Settings.Read(drill.Scenario, run.Parameters).Settings;
        var changes = drill.Scenario.Parameters
            .Where(parameter => settings.Text(parameter.Name) != drill.Settings.Text(parameter.Name))
            .Select(parameter => settingWords.Describe(parameter, settings.Text(parameter.Name)))
            .ToList();
        return changes.Count > 0 ? changes : ["Nothing changed"];
    }
}
