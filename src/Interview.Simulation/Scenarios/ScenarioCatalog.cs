using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios;

/// <summary>The catalog of this library's built-in scenarios.</summary>
/// <remarks>Every concrete <see cref="IScenario"/> in this assembly is discovered automatically.</remarks>
public static class ScenarioCatalog
{
    /// <summary>All built-in scenarios, sorted by ID in ordinal order.</summary>
    public static ImmutableArray<IScenario> All { get; } =
    [
        .. typeof(ScenarioCatalog).Assembly.GetTypes()
            .Where(type => type is { IsClass: true, IsAbstract: false } && type.IsAssignableTo(typeof(IScenario)))
            .Select(type => (IScenario)Activator.CreateInstance(type)!)
            .OrderBy(scenario => scenario.Id, StringComparer.Ordinal),
    ];

    /// <summary>Returns the scenario with the given ID, or null if there is none.</summary>
    /// <param name="id">A slug such as <c>quorum</c>.</param>
    public static IScenario? Find(string id) =>
        All.FirstOrDefault(scenario => string.Equals(scenario.Id, id, StringComparison.Ordinal));

    /// <summary>Reproduces a scenario run from its ID.</summary>
    /// <param name="id">The run's ID. An ID without choices selects the scenario's default run.</param>
    /// <exception cref="FormatException">
    /// The scenario doesn't exist, its version differs, or a setting is invalid.
    /// </exception>
    /// <exception cref="ArgumentOutOfRangeException">A choice is invalid. The message gives the step.</exception>
    public static ScenarioRun Repeat(RunId id)
    {
        var scenario = Find(id.Scenario) ?? throw new FormatException($"There is no scenario \"{id.Scenario}\".");
        if (id.Version != scenario.Version)
        {
            throw new FormatException(string.Create(
                CultureInfo.InvariantCulture,
                $"The run uses version {id.Version} of the rules for {id.Scenario}, but the current version is "
                + $"{scenario.Version}."));
        }

        var (settings, notices) = Settings.Read(scenario, id.Parameters);
        if (!notices.IsEmpty)
        {
            throw new FormatException($"The settings aren't valid for {id.Scenario}: {notices[0]}");
        }

        var run = scenario.Run(settings, id.Seed);
        if (id.Choices.IsEmpty || run.Id.Choices.SequenceEqual(id.Choices))
        {
            return run;
        }

        if (scenario is not IPlayableScenario playable)
        {
            throw new FormatException($"There are no steps to choose in {id.Scenario}.");
        }

        return run with { Id = id, Trace = playable.Model(settings).Replay(id.Choices).Trace };
    }
}
