using System.Globalization;
using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Runs;
using Interview.Simulation.Scenarios;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>One changed setting that gives a question's run another result.</summary>
/// <param name="Link">The scenario with the changed setting.</param>
/// <param name="Setting">The name of that setting.</param>
/// <param name="From">Its value before the change.</param>
/// <param name="Question">What to predict.</param>
/// <param name="Before">The result before the change.</param>
/// <param name="After">The result after it.</param>
public sealed record RunChange(string Link, string Setting, string From, string Question, string Before, string After)
{
    // Someone is waiting for the interview to open.
    private const int MaxRuns = 12;

    /// <summary>Returns null if there's no scenario, or if no small change makes a difference.</summary>
    /// <param name="link">The scenario with the settings to start from.</param>
    internal static RunChange? Find(Question question, string? link)
    {
        if (link is null || !ScenarioLink.FindProblems(link).IsEmpty)
        {
            return null;
        }

        // The scenario's own run has other steps than the candidate's, so a change to it isn't about their answer.
        if (question is DrillQuestion { IsAnsweredWithSteps: true })
        {
            return null;
        }

        var (scenario, settings) = ScenarioLink.Read(link);
        var before = scenario.Run(settings, seed: 1);
        foreach (var (name, changed) in ListChanges(question, scenario, settings).Take(MaxRuns))
        {
            var after = scenario.Run(changed, seed: 1);
            var prediction = scenario.Predictions.FirstOrDefault(
                prediction => GetResult(before, prediction) != GetResult(after, prediction));
            if (prediction is not null)
            {
                return new RunChange(
                    $"{scenario.Id}?{changed.Query}",
                    name,
                    settings.Text(name),
                    prediction.Question,
                    GetResult(before, prediction),
                    GetResult(after, prediction));
            }
        }

        return null;
    }

    private static string GetResult(ScenarioRun run, Prediction prediction) =>
        run.Find(prediction.Fact)?.Value.Text ?? "";

    /// <summary>Starts with the settings under which the author says that a wrong option would be true.</summary>
    private static IEnumerable<(string Name, Settings Changed)> ListChanges(
        Question question, IScenario scenario, Settings settings)
    {
        var authored = (question.Run?.Options ?? []).SelectMany(option => option.WhatIf?.Cases ?? [])
            .OfType<ScenarioSetup>()
            .Select(setup => ScenarioLink.Read(setup.Link))
            .Where(other => other.Scenario.Id == scenario.Id)
            .SelectMany(other => scenario.Parameters.Select(
                parameter => (parameter.Name, Value: other.Settings.Text(parameter.Name))));
        var nearby = scenario.Parameters.SelectMany(
            parameter => ListNearbyValues(parameter, settings).Select(value => (parameter.Name, Value: value)));
        return
            from change in authored.Concat(nearby).Distinct()
            where change.Value != settings.Text(change.Name)
            let reading = settings.With(change.Name, change.Value)
            where reading.Notices.IsEmpty
            select (change.Name, reading.Settings);
    }

    private static IEnumerable<string> ListNearbyValues(Parameter parameter, Settings settings) => parameter switch
    {
        Switch => [Switch.On, Switch.Off],
        OneOf choice => choice.Values.Except(choice.UnlistedValues, StringComparer.Ordinal),
        WholeNumber => [Format(settings.Whole(parameter.Name) - 1), Format(settings.Whole(parameter.Name) + 1)],
        DecimalNumber => [Format(settings.Number(parameter.Name) * 2)],
    };

    private static string Format(decimal number) => number.ToString(CultureInfo.InvariantCulture);
}
