using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios;

/// <summary>Extracts the instructive events from a long timed run.</summary>
internal static class TraceExcerpt
{
    /// <summary>Filters a trace's events, and marks where the run violates an invariant.</summary>
    /// <param name="trace">The whole trace.</param>
    /// <param name="isShown">
    /// The filter, which takes an event and, for a send, its delivery or loss, if any. It isn't called for deliveries
    /// and losses, because a message is kept or omitted as a whole.
    /// </param>
    /// <param name="broken">The violation's time, lane, and description, or null if there is none.</param>
    public static Trace Build(
        Trace trace, Func<TraceEvent, TraceEvent?, bool> isShown, (long AtMicroseconds, int Lane, string Text)? broken)
    {
        var builder = new TraceBuilder(trace.Lanes);
        var excerptIndexes = new int?[trace.Events.Length];
        var arrivals = Arrivals(trace.Events);
        for (var i = 0; i < excerptIndexes.Length; i++)
        {
            var happened = trace.Events[i];
            if (broken is { } violation && happened.AtMicroseconds >= violation.AtMicroseconds)
            {
                AddViolation(builder, violation);
                broken = null;
            }

            builder.AtMicroseconds = happened.AtMicroseconds;
            if (happened.Cause is { } cause)
            {
                if (excerptIndexes[cause] is { } sending)
                {
                    excerptIndexes[i] = AddArrival(builder, happened, sending);
                }
            }
            else if (isShown(happened, arrivals[i]))
            {
                excerptIndexes[i] = builder.Add(happened.Lane, happened.Kind, happened.Text, happened.Changes);
            }

            if (excerptIndexes[i] is not null)
            {
                builder.Name(happened.Name);
                builder.SetData(happened.Data);
            }
        }

        if (broken is { } trailingViolation)
        {
            AddViolation(builder, trailingViolation);
        }

        return builder.Build();
    }

    private static TraceEvent?[] Arrivals(ImmutableArray<TraceEvent> events)
    {
        var arrivals = new TraceEvent?[events.Length];
        foreach (var happened in events)
        {
            if (happened.Cause is { } cause)
            {
                arrivals[cause] = happened;
            }
        }

        return arrivals;
    }

    private static int AddArrival(TraceBuilder builder, TraceEvent happened, int sending)
    {
        if (happened.Kind == TraceEventKind.Drop)
        {
            return builder.Drop(happened.Lane, sending, happened.Text);
        }

        return builder.Receive(happened.Lane, sending, happened.Text, happened.Changes);
    }

    private static void AddViolation(TraceBuilder builder, (long AtMicroseconds, int Lane, string Text) broken)
    {
        builder.AtMicroseconds = broken.AtMicroseconds;
        builder.Add(broken.Lane, TraceEventKind.Violation, broken.Text);
    }
}
