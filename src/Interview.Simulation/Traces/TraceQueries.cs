using System.Collections.Immutable;

namespace Interview.Simulation.Traces;

/// <summary>Extension methods for inspecting and comparing traces.</summary>
public static class TraceQueries
{
    /// <summary>Returns the index of the first violation event, or null if there is none.</summary>
    public static int? FirstViolation(this Trace trace)
    {
        for (var i = 0; i < trace.Events.Length; i++)
        {
            if (trace.Events[i].Kind == TraceEventKind.Violation)
            {
                return i;
            }
        }

        return null;
    }

    /// <summary>Reconstructs every lane's state after an event from the recorded changes.</summary>
    /// <param name="last">The index of the event; -1 for the state before the first.</param>
    /// <returns>Each lane's variables and values, in the order they first changed.</returns>
    /// <exception cref="ArgumentOutOfRangeException">There is no such event.</exception>
    public static ImmutableArray<ImmutableArray<StateChange>> StateAfter(this Trace trace, int last)
    {
        Required.Within(last, -1, trace.Events.Length - 1);
        var lanes = trace.Lanes.Select(_ => new List<StateChange>()).ToArray();
        foreach (var happened in trace.Events.Take(last + 1))
        {
            foreach (var change in happened.Changes)
            {
                var existingIndex = lanes[happened.Lane].FindIndex(other => other.Variable == change.Variable);
                if (existingIndex < 0)
                {
                    lanes[happened.Lane].Add(change);
                }
                else
                {
                    lanes[happened.Lane][existingIndex] = change;
                }
            }
        }

        return [.. lanes.Select(lane => lane.ToImmutableArray())];
    }
}
