using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Clocks;

/// <summary>Converts event scripts to traces with the same vector clocks.</summary>
internal static class EventScriptTrace
{
    /// <summary>Converts a script to a trace, with Lamport timestamps as process state.</summary>
    public static Trace Of(EventScript script)
    {
        var lamport = ScriptClocks.Lamport(script);
        return Begin(script, index => [new StateChange("L", $"{lamport[index]}")]).Build();
    }

    /// <summary>Returns a builder that holds the script's events with custom state changes.</summary>
    internal static TraceBuilder Begin(EventScript script, Func<int, ImmutableArray<StateChange>> changes)
    {
        var trace = new TraceBuilder([.. script.Processes.Select(process => new Lane(process.Name, "process"))]);
        var traceIndexes = new int[script.Events.Length];
        foreach (var index in script.Execution)
        {
            var scriptEvent = script.Events[index];
            var process = script.Processes[scriptEvent.Process].Name;
            traceIndexes[index] = scriptEvent switch
            {
                { Sends: { } message } => trace.Add(
                    scriptEvent.Process,
                    TraceEventKind.Send,
                    $"{scriptEvent.Name}: {process} sends {message}.",
                    changes(index)),
                { Receives: { } message } => trace.Receive(
                    scriptEvent.Process,
                    traceIndexes[script.Sendings[index]!.Value],
                    $"{scriptEvent.Name}: {process} receives {message}.",
                    changes(index)),
                { FromOutside: { } stamp } => trace.Add(
                    scriptEvent.Process,
                    TraceEventKind.Local,
                    $"{scriptEvent.Name}: {process} receives a message from outside with the timestamp {stamp}.",
                    changes(index)),
                _ => trace.Add(
                    scriptEvent.Process,
                    TraceEventKind.Local,
                    $"{scriptEvent.Name}: {process} does local work.",
                    changes(index)),
            };
        }

        return trace;
    }
}
