using System.Collections.Immutable;
using Interview.Simulation.Clocks;

namespace Interview.Simulation.Scenarios.Hlc;

/// <summary>The event scripts of the scenario <c>hlc</c>, with the readings of the physical clocks.</summary>
internal static class HlcScripts
{
    /// <summary>The names of the built-in scripts, with the default first.</summary>
    public static ImmutableArray<string> Names { get; } = ["fast-sender", "even-clocks", "three-processes"];

    /// <summary>Parses the named built-in script, with the given clock offsets applied.</summary>
    /// <param name="name">One of <see cref="Names"/>; any other gives the default script.</param>
    /// <param name="a">The offset added to A's clock.</param>
    /// <param name="b">The offset added to B's clock.</param>
    /// <param name="c">The offset added to C's clock, if the script includes C.</param>
    public static EventScript Read(string name, int a, int b, int c) => EventScript.Parse(Text(name, a, b, c));

    /// <summary>Returns the text of the named script, with each event's physical clock reading.</summary>
    /// <param name="name">One of <see cref="Names"/>; any other gives the default script.</param>
    /// <param name="a">The offset added to A's clock.</param>
    /// <param name="b">The offset added to B's clock.</param>
    /// <param name="c">The offset added to C's clock, if the script includes C.</param>
    public static string Text(string name, int a, int b, int c) => name switch
    {
        "even-clocks" =>
            $"A: s@{a + 1}, t@{a + 3}(send m1), u@{a + 7}(receive m2); "
            + $"B: v@{b + 2}, w@{b + 4}(receive m1), x@{b + 5}(send m2)",
        "three-processes" =>
            $"A: s@{a + 20}(send m1), t@{a + 24}(receive m3); "
            + $"B: u@{b + 5}, v@{b + 6}(receive m1), w@{b + 7}(send m2); "
            + $"C: x@{c + 12}, y@{c + 13}(receive m2), z@{c + 14}(send m3)",
        _ =>
            $"A from ({a + 10},0): s@{a + 10}(send m1); "
            + $"B: t@{b + 1}, u@{b + 2}(receive m1), v@{b + 3}, w@{b + 4}(receive (9,5)), x@{b + 12}",
    };
}
