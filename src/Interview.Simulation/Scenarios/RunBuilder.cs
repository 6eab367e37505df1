using System.Collections.Immutable;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios;

/// <summary>
/// Collects the facts and verdicts of one run by name, and puts them in the order of their declaration.
/// </summary>
internal sealed class RunBuilder(IScenario scenario, Settings settings, ulong seed)
{
    private readonly Dictionary<string, Fact> _facts = [with(StringComparer.Ordinal)];
    private readonly Dictionary<string, InvariantVerdict> _verdicts = [with(StringComparer.Ordinal)];
    private object? _result;

    /// <summary>Sets the value of a fact that the scenario declares.</summary>
    public RunBuilder Fact(string name, FactValue value, params ImmutableArray<FormulaStep> steps) =>
        Fact(name, value, steps, sampled: null);

    /// <summary>Sets the value of a fact, along with a Monte Carlo estimate of it.</summary>
    public RunBuilder Fact(string name, FactValue value, ImmutableArray<FormulaStep> steps, Estimate? sampled)
    {
        var definition = scenario.Facts.Single(fact => string.Equals(fact.Name, name, StringComparison.Ordinal));
        _facts.Add(name, new Fact(definition, value, steps, sampled));
        return this;
    }

    /// <summary>Records whether an invariant that the scenario declares holds.</summary>
    public RunBuilder Verdict(string name, bool holds, string reason)
    {
        var invariant =
            scenario.Invariants.Single(invariant => string.Equals(invariant.Name, name, StringComparison.Ordinal));
        _verdicts.Add(name, new InvariantVerdict(invariant, holds, reason));
        return this;
    }

    /// <summary>Sets <see cref="ScenarioRun.Result"/>.</summary>
    public RunBuilder Result(object result)
    {
        _result = result;
        return this;
    }

    /// <summary>Builds the run. Every declared fact and verdict must have been set.</summary>
    public ScenarioRun Build(Trace trace, params ImmutableArray<ushort> choices) => new(
        new RunId(scenario.Id, scenario.Version, settings.Query, seed, choices),
        [.. scenario.Facts.Select(fact => _facts[fact.Name])],
        [.. scenario.Invariants.Select(invariant => _verdicts[invariant.Name])],
        trace)
    {
        Result = _result,
    };
}
