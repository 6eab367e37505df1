using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.Drills;

/// <summary>A guarantee that a drill tests: an invariant of a scenario, or a property of its model.</summary>
/// <param name="Name">The name that question files use.</param>
/// <param name="Text">A sentence that states the guarantee, or its name if it has no description.</param>
public sealed record Promise(string Name, string Text)
{
    /// <summary>Whether this guarantee is a scenario invariant, which is evaluated over all runs.</summary>
    public bool IsInvariant => Invariant is not null;

    /// <summary>Whether this guarantee is a model property, which is checked in step-by-step runs.</summary>
    public bool IsSteered => Property is not null;

    /// <summary>The index among the scenario's invariants, or null if this isn't an invariant.</summary>
    internal int? Invariant { get; private init; }

    /// <summary>The index among the model's properties, or null if the model doesn't check this.</summary>
    internal int? Property { get; private init; }

    /// <summary>Finds a scenario's invariant or model property by name.</summary>
    /// <param name="settings">Settings of the scenario; some models name their properties after them.</param>
    /// <param name="name">The name of an invariant of the scenario or of a property of its model.</param>
    /// <returns>The guarantee, or null if none has that name.</returns>
    /// <remarks>An invariant and a property with the same name are the same guarantee.</remarks>
    public static Promise? Find(IScenario scenario, Settings settings, string name) =>
        All(scenario, settings).FirstOrDefault(promise => string.Equals(promise.Name, name, StringComparison.Ordinal));

    /// <summary>Returns a scenario's guarantees: its invariants, then its model's other properties.</summary>
    /// <param name="settings">Settings of the scenario.</param>
    /// <remarks>Reachability properties are excluded, because no single run can violate one.</remarks>
    public static ImmutableArray<Promise> All(IScenario scenario, Settings settings)
    {
        var properties = (scenario as IPlayableScenario)?.Model(settings).Properties ?? [];
        var unmatched = properties.Index()
            .Where(item => item.Item.Kind != PropertyKind.Reachable)
            .ToDictionary(item => item.Item.Name, item => item.Index, StringComparer.Ordinal);
        var promises = ImmutableArray.CreateBuilder<Promise>();
        foreach (var (index, invariant) in scenario.Invariants.Index())
        {
            var promise = new Promise(invariant.Name, invariant.Text) { Invariant = index };
            if (unmatched.Remove(invariant.Name, out var propertyIndex))
            {
                promise = promise with { Property = propertyIndex };
            }

            promises.Add(promise);
        }

        foreach (var (name, propertyIndex) in unmatched.OrderBy(pair => pair.Value))
        {
            promises.Add(new Promise(name, name) { Property = propertyIndex });
        }

        return promises.ToImmutable();
    }
}
