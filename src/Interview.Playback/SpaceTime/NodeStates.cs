using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Playback.SpaceTime;

/// <summary>A table of each process's variable values at one point in a run.</summary>
/// <param name="Variables">The variables, in the order in which they first got a value.</param>
/// <param name="Lanes">The processes that have variables.</param>
public sealed record NodeStates(ImmutableArray<string> Variables, ImmutableArray<NodeState> Lanes)
{
    /// <summary>Reads the state from a trace.</summary>
    /// <param name="first">The index of the first event of the last step.</param>
    /// <param name="now">The index of the last event; -1 before the first.</param>
    internal static NodeStates Compute(Trace trace, int first, int now)
    {
        var after = trace.StateAfter(now);
        var changed = trace.Events.Take(now + 1).Skip(first)
            .SelectMany(traceEvent => traceEvent.Changes.Select(change => (traceEvent.Lane, change.Variable)))
            .ToHashSet();
        var variables = after.SelectMany(lane => lane)
            .Select(change => change.Variable)
            .Distinct(StringComparer.Ordinal)
            .ToImmutableArray();
        var states = new List<NodeState>();
        foreach (var (lane, current) in after.Index().Where(entry => !entry.Item.IsEmpty))
        {
            var values = variables.Select(variable => (
                Value: current.FirstOrDefault(change => change.Variable == variable)?.Value,
                IsNew: changed.Contains((lane, variable))));
            states.Add(new NodeState(trace.Lanes[lane].Id, [.. values]));
        }

        return new NodeStates(variables, [.. states]);
    }
}

/// <summary>One process's variable values.</summary>
/// <param name="Lane">The process.</param>
/// <param name="Values">The value of each variable, null where it has none, and whether it is new.</param>
public sealed record NodeState(string Lane, ImmutableArray<(string? Value, bool IsNew)> Values);
