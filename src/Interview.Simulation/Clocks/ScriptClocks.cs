using System.Collections.Immutable;

namespace Interview.Simulation.Clocks;

/// <summary>Computes Lamport, vector, and hybrid timestamps for a script's events.</summary>
public static class ScriptClocks
{
    /// <summary>Returns each event's Lamport timestamp.</summary>
    public static ImmutableArray<long> Lamport(EventScript script) =>
    [
        .. script.Stamps<LamportClock>(
            _ => default,
            (_, before) => before.Tick(),
            (_, before, sent) => before.Receive(sent.Time))
            .Select(clock => clock.Time),
    ];

    /// <summary>Returns each event's vector clock.</summary>
    public static ImmutableArray<VectorClock> Vectors(EventScript script) => script.Stamps(
        _ => VectorClock.Zero(script.Processes.Length),
        (index, before) => before.Tick(script.Events[index].Process),
        (index, before, sent) => before.Receive(script.Events[index].Process, sent));

    /// <summary>Returns each event's hybrid logical clock timestamp.</summary>
    /// <param name="script">The script. Missing physical clock readings default to 0.</param>
    public static ImmutableArray<HybridTime> Hybrid(EventScript script) => script.Stamps(
        process => script.Processes[process].Start,
        (index, before) => script.Events[index] switch
        {
            { FromOutside: { } stamp } happened => before.Receive(happened.Reading ?? 0, stamp),
            var happened => before.Tick(happened.Reading ?? 0),
        },
        (index, before, sent) => before.Receive(script.Events[index].Reading ?? 0, sent));
}
