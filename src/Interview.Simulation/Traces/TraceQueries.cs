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

    /// <summary>Returns the index of the first event at which two traces differ.</summary>
    /// <returns>
    /// The length of the common prefix, or null if the traces are equal. Vector clocks aren't compared, because they
    /// are derived from the other fields.
    /// </returns>
    public static int? FirstDifference(this Trace trace, Trace other)
    {
        if (!trace.Lanes.SequenceEqual(other.Lanes))
        {
            return 0;
        }

        var prefixLength = 0;
        var shorterLength = Math.Min(trace.Events.Length, other.Events.Length);
        while (prefixLength < shorterLength && AreSame(trace.Events[prefixLength], other.Events[prefixLength]))
        {
            prefixLength++;
        }

        return prefixLength == trace.Events.Length && prefixLength == other.Events.Length ? null : prefixLength;
    }

    private static bool AreSame(TraceEvent left, TraceEvent right) =>
        (left.Lane, left.Kind, left.Text, left.Cause, left.AtMicroseconds)
            == (right.Lane, right.Kind, right.Text, right.Cause, right.AtMicroseconds)
        && left.Changes.SequenceEqual(right.Changes);
}
