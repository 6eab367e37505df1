using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Histories.Models;

/// <summary>An immutable list of strings with value equality.</summary>
/// <param name="Values">The list's values, in order.</param>
public readonly record struct ValueList(ImmutableArray<string> Values) : IEquatable<ValueList>
{
    /// <summary>The empty list.</summary>
    internal static ValueList Empty { get; } = new([]);

    internal ulong Fingerprint
    {
        get
        {
            var digest = new Fingerprint().Add(Values.Length);
            foreach (var value in Values)
            {
                digest.Add(value);
            }

            return digest.Value;
        }
    }

    /// <inheritdoc/>
    public bool Equals(ValueList other) => Values.AsSpan().SequenceEqual(other.Values.AsSpan());

    /// <inheritdoc/>
    public override int GetHashCode() => unchecked((int)Fingerprint);

    /// <summary>Formats the list as <c>[1 2]</c>.</summary>
    public override string ToString() => $"[{string.Join(' ', Values)}]";
}
