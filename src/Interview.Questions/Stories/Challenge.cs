using System.Collections.Immutable;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Questions.Stories;

/// <summary>A goal that a learner reaches by changing a scenario's settings.</summary>
/// <param name="Id">Identifies it within its scenario. Progress is stored under this ID.</param>
/// <param name="Goal">What to achieve.</param>
/// <param name="Lesson">What the learner reads after solving it.</param>
/// <param name="Solution">Settings that solve it.</param>
/// <param name="FixedSettings">The settings that must have the same value as in the solution.</param>
/// <param name="Conditions">What else must be true, in the order in which hints are given.</param>
/// <param name="Line">Its line in the scenario's file.</param>
public sealed record Challenge(
    string Id,
    string Goal,
    string Lesson,
    Settings Solution,
    ImmutableArray<Parameter> FixedSettings,
    ImmutableArray<ChallengeCondition> Conditions,
    int Line)
{
    /// <summary>What the solution selects in the picture.</summary>
    public string SolutionSelection { get; init; } = "";

    /// <summary>The fixed settings and the starting values, as a query.</summary>
    public string Setup => string.Join(
        '&', FixedSettings.Select(setting => $"{setting.Name}={Solution.Text(setting.Name)}").Concat(StartingValues));

    /// <summary>The free settings that don't start at their defaults, each as <c>setting=value</c>.</summary>
    internal ImmutableArray<string> StartingValues { get; init; } = [];

    /// <summary>Describes the first unmet requirement, or returns null if the challenge is solved.</summary>
    /// <remarks>The hint is empty until the fixed settings match. One click applies <see cref="Setup"/>.</remarks>
    /// <param name="settings">The learner's settings.</param>
    /// <param name="run">Runs the scenario.</param>
    /// <param name="selection">What the learner selected in the picture.</param>
    public string? FindHint(Settings settings, Func<Settings, ScenarioRun> run, string selection = "")
    {
        if (FixedSettings.Any(setting => settings.Text(setting.Name) != Solution.Text(setting.Name)))
        {
            return "";
        }

        return Conditions.FirstOrDefault(condition => !condition.IsMet(settings, run, selection))?.Hint;
    }
}

public delegate FactValue ChallengeValueGetter(Settings settings, ScenarioRun run, string selection);

/// <summary>A requirement on a setting, a fact, an invariant, or a pair of events.</summary>
/// <param name="GetValue">Reads the value to check.</param>
/// <param name="Expected">What the value must be.</param>
/// <param name="Variants">Setting changes under each of which it must also be met.</param>
/// <param name="Hint">What the learner reads while it isn't met.</param>
public sealed record ChallengeCondition(
    ChallengeValueGetter GetValue,
    FactCondition Expected,
    ImmutableArray<KeyValuePair<string, string>> Variants,
    string Hint)
{
    internal bool IsMet(Settings settings, Func<Settings, ScenarioRun> run, string selection) => Variants
        .Select(change => settings.With([change]).Settings)
        .Prepend(settings)
        .All(variant => Expected.Matches(GetValue(variant, run(variant), selection)));
}
