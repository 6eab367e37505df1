namespace Interview.Simulation.Traces;

/// <summary>Adds events to a completed trace.</summary>
internal static class TraceEnding
{
    /// <summary>Returns the trace with an event appended to a lane. The event has no cause.</summary>
    public static Trace With(this Trace trace, int lane, TraceEventKind kind, string text)
    {
        var last = trace.Events.LastOrDefault(happened => happened.Lane == lane);
        var stamp = last?.Stamp ?? [.. new int[trace.Lanes.Length]];
        var ending = new TraceEvent(lane, kind, text, Cause: null, stamp.SetItem(lane, stamp[lane] + 1))
        {
            AtMicroseconds = trace.Events.LastOrDefault()?.AtMicroseconds,
        };
        return trace with { Events = trace.Events.Add(ending) };
    }

    /// <summary>Inserts a violation on the preceding event's lane, or on the first lane at index 0.</summary>
    /// <param name="index">The index at which to insert the violation.</param>
    /// <param name="text">What is broken, as a sentence.</param>
    /// <remarks>
    /// The lane's clock advances by one, and the vector clocks of later events are adjusted to match.
    /// </remarks>
    public static Trace WithViolation(this Trace trace, int index, string text, object? data = null)
    {
        var start = trace with { Events = trace.Events[..index] };
        var lane = index == 0 ? 0 : trace.Events[index - 1].Lane;
        var marked = start.With(lane, TraceEventKind.Violation, text);
        var violation = marked.Events[index] with { Data = data };
        var clock = violation.Stamp[lane];
        var laterEvents = trace.Events.Skip(index).Select(Adjust);
        return marked with { Events = [.. start.Events, violation, .. laterEvents] };

        TraceEvent Adjust(TraceEvent later)
        {
            var cause = later.Cause;
            if (cause >= index)
            {
                cause++;
            }

            var stamp = later.Stamp;
            var observesViolation = later.Lane == lane || stamp[lane] >= clock;
            if (observesViolation)
            {
                stamp = stamp.SetItem(lane, stamp[lane] + 1);
            }

            return later with { Cause = cause, Stamp = stamp };
        }
    }
}
