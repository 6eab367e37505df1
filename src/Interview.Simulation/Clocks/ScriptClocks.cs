using System.Collections.Immutable;

namespace Interview.Simulation.Clocks;

/// <summary>Computes Lamport, vector, and hybrid timestamps for a script's events.</summary>
internal static class ScriptClocks
{
    /// <summary>Returns each event's Lamport timestamp.</summary>
    public static ImmutableArray<long> Lamport(EventScript script)
    {
        var clocks = script.Stamps<LamportClock>(
            _ => default,
            (_, before) => before.Tick(),
            (_, before, sent) => before.Receive(sent.Time));
        return [.. clocks.Select(clock => clock.Time)];
    }

    /// <summary>Returns each event's vector clock.</summary>
    public static ImmutableArray<VectorClock> Vectors(EventScript script) => script.Stamps(
        _ => VectorClock.Zero(script.Processes.Length),
        (index, before) => before.Tick(script.Events[index].Process),
        (index, before, sent) => before.Receive(script.Events[index].Process, sent));

    /// <summary>Returns each event's hybrid logical clock timestamp.</summary>
    /// <param name="script">The script. Missing physical clock readings default to 0.</param>
    public static ImmutableArray<HybridTime> Hybrid(EventScript script) => script.Stamps(
        process => script.Processes[process].Start,
        (index, before) => Advance(before, script.Events[index]),
        (index, before, sent) => before.Receive(script.Events[index].Reading ?? 0, sent));

    /// <summary>Returns the timestamp of an event that receives no message from within the script.</summary>
    private static HybridTime Advance(HybridTime before, ScriptEvent scriptEvent)
    {
        var reading = scriptEvent.Reading ?? 0;
        return scriptEvent.FromOutside is { } stamp ? before.Receive(reading, stamp) : before.Tick(reading);
    }
}
