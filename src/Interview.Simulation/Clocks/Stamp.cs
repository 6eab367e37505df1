using System.Runtime.InteropServices;

namespace Interview.Simulation.Clocks;

/// <summary>A timestamp with a node ID as a tiebreaker, which gives a total order.</summary>
/// <param name="Time">The time, in whatever unit the clock counts.</param>
/// <param name="Node">The node ID. For equal times, the higher ID is later.</param>
/// <remarks>L. Lamport, CACM 21(7), 1978, "Ordering the Events Totally".</remarks>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct Stamp(long Time, int Node) : IComparable<Stamp>
{
    /// <summary>Whether the left timestamp is earlier than the right.</summary>
    public static bool operator <(Stamp left, Stamp right) => left.CompareTo(right) < 0;

    /// <summary>Whether the left timestamp is later than the right.</summary>
    public static bool operator >(Stamp left, Stamp right) => left.CompareTo(right) > 0;

    /// <summary>Whether the left timestamp is earlier than or equal to the right.</summary>
    public static bool operator <=(Stamp left, Stamp right) => left.CompareTo(right) <= 0;

    /// <summary>Whether the left timestamp is later than or equal to the right.</summary>
    public static bool operator >=(Stamp left, Stamp right) => left.CompareTo(right) >= 0;

    /// <inheritdoc/>
    public int CompareTo(Stamp other) => (Time, Node).CompareTo((other.Time, other.Node));
}
