using System.Collections.Immutable;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Steering;

/// <summary>The display text for a property of the run.</summary>
/// <param name="Text">The invariant or goal.</param>
/// <param name="Status">The property's status at the current step.</param>
/// <param name="Step">The step that decided it; null while it is open.</param>
/// <param name="Kind"><c>right</c>, <c>wrong</c>, or null while it is open.</param>
public sealed record PropertySummary(string Text, string Status, int? Step, string? Kind)
{
    /// <summary>Summarizes all properties. One named after an invariant uses that invariant's sentence.</summary>
    public static ImmutableArray<PropertySummary> CreateAll(
        ImmutableArray<PropertyStatus> properties, IScenario scenario) =>
        [.. properties.Select(status => Create(status, scenario))];

    private static PropertySummary Create(PropertyStatus status, IScenario scenario)
    {
        var invariant = scenario.Invariants.FirstOrDefault(known => known.Name == status.Property.Name);
        var text = invariant?.Text ?? ToSentence(status.Property.Name);
        var kind = status.Standing switch
        {
            PropertyStanding.Broken => "wrong",
            PropertyStanding.Met => "right",
            _ => null,
        };
        return new PropertySummary(text, DescribeStatus(status), status.Step, kind);
    }

    private static string DescribeStatus(PropertyStatus status) => (status.Standing, status.Property.Kind) switch
    {
        (PropertyStanding.Broken, _) => $"Broken at step {status.Step}",
        (PropertyStanding.Met, PropertyKind.Eventually) => $"Met at step {status.Step}",
        (PropertyStanding.Met, _) => $"Reached at step {status.Step}",
        (_, PropertyKind.Eventually) => "Not met yet",
        (_, PropertyKind.Reachable) => "Not reached yet",
        _ => "Holds so far",
    };

    private static string ToSentence(string name) => $"{char.ToUpperInvariant(name[0])}{name.AsSpan(1)}.";
}
