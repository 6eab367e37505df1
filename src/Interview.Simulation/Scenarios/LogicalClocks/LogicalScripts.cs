using System.Collections.Immutable;
using Interview.Simulation.Clocks;

namespace Interview.Simulation.Scenarios.LogicalClocks;

/// <summary>The event scripts of the scenario <c>logical-clocks</c>: three processes with three events each.</summary>
public static class LogicalScripts
{
    /// <summary>The names of the built-in scripts, with the default first.</summary>
    internal static ImmutableArray<string> Names { get; } = ["ring", "fan-out", "relay", "crossing"];

    /// <summary>The message names that every script uses. A lost message is sent but never received.</summary>
    public static ImmutableArray<string> Messages { get; } = ["m1", "m2", "m3"];

    /// <summary>Parses the named built-in script, omitting the delivery of lost messages.</summary>
    /// <param name="name">One of <see cref="Names"/>; any other gives the default script.</param>
    /// <param name="lost">The <see cref="Messages"/> that never arrive.</param>
    internal static EventScript Read(string name, IEnumerable<string> lost)
    {
        var text = Text(name);
        foreach (var message in lost)
        {
            text = text.Replace($"(receive {message})", string.Empty, StringComparison.Ordinal);
        }

        return EventScript.Parse(text);
    }

    /// <summary>Returns the text of the named built-in script.</summary>
    /// <param name="name">One of <see cref="Names"/>; any other gives the default script.</param>
    internal static string Text(string name) => name switch
    {
        "fan-out" => "P1: a, b(send m1), c(send m2); P2: d, e(receive m1), f; "
            + "P3: g(send m3), h(receive m2), i(receive m3)",
        "relay" => "P1: a(send m1), b, c(receive m3); P2: d, e(receive m1), f(send m2); "
            + "P3: g(receive m2), h(send m3), i",
        "crossing" => "P1: a(send m1), b(receive m2), c; P2: d(send m2), e(receive m1), f(send m3); "
            + "P3: g, h(receive m3), i",
        _ => "P1: a, b(send m1), c(receive m3); P2: d, e(receive m1), f(send m2); "
            + "P3: g, h(receive m2), i(send m3)",
    };
}
