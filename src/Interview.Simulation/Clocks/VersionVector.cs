using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clocks;

/// <summary>
/// The number of updates seen from each node: a vector clock for data versions, over any set of nodes.
/// </summary>
/// <remarks>
/// D. S. Parker et al., "Detection of Mutual Inconsistency in Distributed Systems", IEEE TSE 9(3), 1983. A missing
/// entry counts as 0, so nodes can join and leave. Instances are immutable and compare by value.
/// </remarks>
internal sealed record VersionVector
{
    [JsonConstructor]
    private VersionVector(ImmutableSortedDictionary<int, long> counts)
    {
        ArgumentNullException.ThrowIfNull(counts);
        foreach (var (_, count) in counts)
        {
            ArgumentOutOfRangeException.ThrowIfLessThan(count, 1, nameof(counts));
        }

        Counts = counts;
    }

    /// <summary>The vector with no updates.</summary>
    public static VersionVector Empty { get; } = new(ImmutableSortedDictionary<int, long>.Empty);

    /// <summary>The total number of updates across all nodes.</summary>
    public long Total => Counts.Values.Sum();

    [JsonInclude]
    private ImmutableSortedDictionary<int, long> Counts { get; }

    /// <summary>The number of updates seen from a node, or 0 if it has no entry.</summary>
    /// <param name="node">The node ID.</param>
    public long this[int node] => Counts.GetValueOrDefault(node);

    /// <summary>Returns a copy with a node's update count increased.</summary>
    /// <param name="node">The node ID.</param>
    /// <param name="by">The number of updates; at least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="by"/> is less than 1.</exception>
    public VersionVector Increment(int node, long by = 1)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(by, 1);
        return new VersionVector(Counts.SetItem(node, checked(this[node] + by)));
    }

    /// <summary>Returns the element-wise maximum of the two vectors.</summary>
    public VersionVector Merge(VersionVector other) => new(
        Counts.SetItems(other.Counts.Where(entry => entry.Value > this[entry.Key])));

    /// <summary>Determines whether this vector includes an update.</summary>
    /// <param name="dot">The update.</param>
    public bool Knows(Dot dot) => dot.Counter <= this[dot.Node];

    /// <summary>Determines whether this vector is before, after, equal to, or concurrent with another.</summary>
    public Causality Compare(VersionVector other) => (other.GetKnowsAll(this), GetKnowsAll(other)) switch
    {
        (true, true) => Causality.Equal,
        (true, false) => Causality.Before,
        (false, true) => Causality.After,
        (false, false) => Causality.Concurrent,
    };

    /// <inheritdoc/>
    public bool Equals(VersionVector? other) => other is not null && Counts.SequenceEqual(other.Counts);

    /// <inheritdoc/>
    public override int GetHashCode() => unchecked((int)Fingerprint.Of(ToString()));

    /// <summary>Formats the entries by node, such as <c>{1:2, 3:1}</c>.</summary>
    public override string ToString()
    {
        var entries = Counts.Select(entry => $"{entry.Key}:{entry.Value}");
        return "{" + string.Join(", ", entries) + "}";
    }

    private bool GetKnowsAll(VersionVector other) => other.Counts.All(entry => this[entry.Key] >= entry.Value);
}
