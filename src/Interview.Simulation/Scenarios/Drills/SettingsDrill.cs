using System.Collections.Immutable;
using Interview.Simulation.Clusters;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.Drills;

/// <summary>An exercise in violating an invariant by changing certain parameters while the rest stay fixed.</summary>
public sealed class SettingsDrill : BreakDrill
{
    /// <summary>The maximum number of parameter combinations that the search for a solution tries.</summary>
    internal const int MostTried = 500;

    private readonly int _invariant;

    /// <summary>Initializes a drill in which the learner changes settings to violate an invariant.</summary>
    /// <param name="settings">The initial settings.</param>
    /// <param name="promise">An invariant of the scenario.</param>
    /// <param name="maySet">The names of the parameters that may be set; at least one.</param>
    /// <param name="faults">The maximum number of faults of each kind in the resulting run.</param>
    /// <exception cref="ArgumentException">
    /// The guarantee isn't an invariant of the scenario, or a parameter name is unknown.
    /// </exception>
    public SettingsDrill(
        IScenario scenario, Settings settings, Promise promise, ImmutableArray<string> maySet, FaultBudget faults)
        : base(scenario, settings, promise, new DrillLimits(faults, Steps: null))
    {
        _invariant = promise.Invariant ?? throw new ArgumentException(
            $"\"{promise.Name}\" isn't an invariant of {scenario.Id}.", nameof(promise));
        if (maySet.IsEmpty)
        {
            throw new ArgumentException("Name at least one parameter to set.", nameof(maySet));
        }

        var unknown = maySet.FirstOrDefault(
            name => !scenario.Parameters.Any(known => string.Equals(known.Name, name, StringComparison.Ordinal)));
        if (unknown is not null)
        {
            throw new ArgumentException($"{scenario.Id} has no parameter \"{unknown}\" to set.", nameof(maySet));
        }

        MaySet = maySet;
    }

    /// <summary>The names of the parameters that the learner may change.</summary>
    public ImmutableArray<string> MaySet { get; }

    private protected override string? Refuse(RunId run, Settings settings)
    {
        var changed = Scenario.Parameters.FirstOrDefault(parameter =>
            !MaySet.Contains(parameter.Name, StringComparer.Ordinal)
            && !string.Equals(settings.Text(parameter.Name), Settings.Text(parameter.Name), StringComparison.Ordinal));
        if (changed is not null)
        {
            return $"{changed.Label} has to stay {Settings.Text(changed.Name)}.";
        }

        if (!run.Choices.IsEmpty)
        {
            return "Choose settings only, not steps.";
        }

        return null;
    }

    private protected override BreakJudgement Judge(RunId run, Settings settings)
    {
        var scenarioRun = Scenario.Run(settings, run.Seed);
        var verdict = scenarioRun.Verdicts[_invariant];
        var faults = FaultCount.Of(scenarioRun.Trace);
        return new BreakJudgement(
            !verdict.Holds,
            faults.IsWithin(Limits.Faults),
            SettingsSpace.Changes(Scenario, Settings, settings),
            faults,
            verdict.Reason);
    }

    private protected override BreakSearch Find()
    {
        var space = new SettingsSpace(Scenario, Settings, MaySet);
        var tried = 0;
        foreach (var (settings, changes) in space.ByChanges())
        {
            if (tried == MostTried)
            {
                return new BreakSearch(CanBreak: null, Run: null, Least: null, tried);
            }

            tried++;
            var run = GetId(settings);
            if (Judge(run, settings).IsAccepted)
            {
                // With sampled values, a solution with fewer changes may have been missed.
                var isLeast = space.IsExhaustive || changes <= 1;
                return new BreakSearch(CanBreak: true, run, Least: isLeast ? changes : null, tried);
            }
        }

        return new BreakSearch(CanBreak: space.IsExhaustive ? false : null, Run: null, Least: null, tried);
    }
}
