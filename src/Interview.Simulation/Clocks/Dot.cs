using System.Runtime.InteropServices;

namespace Interview.Simulation.Clocks;

/// <summary>A unique ID for an update: the originating node and its sequence number on that node.</summary>
/// <param name="Node">The node ID.</param>
/// <param name="Counter">The update's one-based sequence number on the node.</param>
/// <remarks>
/// N. Preguiça, C. Baquero, P. S. Almeida, V. Fonte, R. Gonçalves, "Dotted Version Vectors: Logical Clocks for
/// Optimistic Replication", 2010.
/// </remarks>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct Dot(int Node, long Counter) : IComparable<Dot>
{
    /// <summary>Whether the left dot sorts before the right, by node and then counter.</summary>
    public static bool operator <(Dot left, Dot right) => left.CompareTo(right) < 0;

    /// <summary>Whether the left dot sorts after the right, by node and then counter.</summary>
    public static bool operator >(Dot left, Dot right) => left.CompareTo(right) > 0;

    /// <summary>Whether the left dot sorts before or equals the right.</summary>
    public static bool operator <=(Dot left, Dot right) => left.CompareTo(right) <= 0;

    /// <summary>Whether the left dot sorts after or equals the right.</summary>
    public static bool operator >=(Dot left, Dot right) => left.CompareTo(right) >= 0;

    /// <inheritdoc/>
    public int CompareTo(Dot other) => (Node, Counter).CompareTo((other.Node, other.Counter));
}
