using System.Collections.Immutable;

namespace Interview.Simulation.Kernel;

/// <summary>All the inputs needed to reproduce a run. Equal IDs give identical runs.</summary>
/// <param name="Scenario">The scenario's slug.</param>
/// <param name="Version">The version of its rules.</param>
/// <param name="Parameters">The settings as a query string, such as <c>n=3&amp;w=2&amp;r=2</c>.</param>
/// <param name="Seed">The random seed.</param>
/// <param name="Choices">The index chosen among the enabled actions at each step; may be empty.</param>
/// <remarks>IDs compare by value. <see cref="Runs.RunLink"/> encodes them as short strings.</remarks>
public sealed record RunId(
    string Scenario, int Version, string Parameters, ulong Seed, ImmutableArray<ushort> Choices)
{
    /// <summary>The index chosen among the enabled actions at each step; may be empty.</summary>
    public ImmutableArray<ushort> Choices { get; init; } = Choices.IsDefault ? [] : Choices;

    /// <inheritdoc/>
    public bool Equals(RunId? other) =>
        other is not null
        && string.Equals(Scenario, other.Scenario, StringComparison.Ordinal)
        && Version == other.Version
        && string.Equals(Parameters, other.Parameters, StringComparison.Ordinal)
        && Seed == other.Seed
        && Choices.AsSpan().SequenceEqual(other.Choices.AsSpan());

    /// <inheritdoc/>
    public override int GetHashCode()
    {
        var digest = new Fingerprint().Add(Scenario).Add(Version).Add(Parameters).Add(unchecked((long)Seed));
        foreach (var choice in Choices)
        {
            digest.Add(choice);
        }

        return unchecked((int)digest.Value);
    }
}
