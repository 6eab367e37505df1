using System.Globalization;
using System.Runtime.InteropServices;

namespace Interview.Simulation.Clocks;

/// <summary>A hybrid logical clock (HLC) timestamp, which is also the clock's entire state.</summary>
/// <param name="Wall">
/// The largest reading of any physical clock that the event knows of, in the unit of those clocks ("l" in the paper).
/// </param>
/// <param name="Logical">
/// A counter that orders events with the same <paramref name="Wall"/>; at least 0 ("c" in the paper).
/// </param>
/// <remarks>
/// S. Kulkarni, M. Demirbas et al., "Logical Physical Clocks", OPODIS 2014, figure 5. An effect has a larger timestamp
/// than its cause. <see cref="Wall"/> is never behind the physical clock, and leads it by at most the clock skew
/// (theorems 1 to 3).
/// </remarks>
[StructLayout(LayoutKind.Auto)]
public readonly record struct HybridTime(long Wall, int Logical) : IComparable<HybridTime>
{
    /// <summary>Whether the left timestamp is earlier than the right.</summary>
    public static bool operator <(HybridTime left, HybridTime right) => left.CompareTo(right) < 0;

    /// <summary>Whether the left timestamp is later than the right.</summary>
    public static bool operator >(HybridTime left, HybridTime right) => left.CompareTo(right) > 0;

    /// <summary>Whether the left timestamp is earlier than or equal to the right.</summary>
    public static bool operator <=(HybridTime left, HybridTime right) => left.CompareTo(right) <= 0;

    /// <summary>Whether the left timestamp is later than or equal to the right.</summary>
    public static bool operator >=(HybridTime left, HybridTime right) => left.CompareTo(right) >= 0;

    /// <summary>Returns the timestamp for the next local or send event.</summary>
    /// <param name="reading">The physical clock reading.</param>
    internal HybridTime Tick(long reading) =>
        reading > Wall ? new HybridTime(reading, 0) : new HybridTime(Wall, checked(Logical + 1));

    /// <summary>Returns the timestamp for receiving a message, counted as one event.</summary>
    /// <param name="reading">The physical clock reading.</param>
    /// <param name="sent">The stamp that the message carries.</param>
    internal HybridTime Receive(long reading, HybridTime sent)
    {
        var wall = Math.Max(reading, Math.Max(Wall, sent.Wall));
        var logical = (wall == Wall, wall == sent.Wall) switch
        {
            (true, true) => checked(Math.Max(Logical, sent.Logical) + 1),
            (true, false) => checked(Logical + 1),
            (false, true) => checked(sent.Logical + 1),
            (false, false) => 0,
        };
        return new HybridTime(wall, logical);
    }

    /// <inheritdoc/>
    public int CompareTo(HybridTime other) => (Wall, Logical).CompareTo((other.Wall, other.Logical));

    /// <summary>Formats the timestamp as (wall,logical), such as <c>(10,2)</c>.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"({Wall},{Logical})");
}
