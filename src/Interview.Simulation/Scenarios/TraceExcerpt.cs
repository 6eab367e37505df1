using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios;

/// <summary>Shows the part of a long run with time that teaches something.</summary>
internal static class TraceExcerpt
{
    /// <summary>Leaves events out of a trace, and marks where the run breaks a promise.</summary>
    /// <param name="trace">The whole trace.</param>
    /// <param name="isShown">
    /// Takes an event and, for a sending, the arrival or the loss if there is one. A message is shown or left out as a
    /// whole: arrivals and losses are not asked about.
    /// </param>
    /// <param name="broken">When and on which lane a promise breaks, and how; null if none does.</param>
    public static Trace Of(
        Trace trace, Func<TraceEvent, TraceEvent?, bool> isShown, (long AtMicroseconds, int Lane, string Text)? broken)
    {
        var builder = new TraceBuilder(trace.Lanes);
        var places = new int?[trace.Events.Length];
        var arrivals = Arrivals(trace.Events);
        for (var i = 0; i < places.Length; i++)
        {
            var happened = trace.Events[i];
            if (broken is { } before && happened.AtMicroseconds >= before.AtMicroseconds)
            {
                Break(builder, before);
                broken = null;
            }

            builder.AtMicroseconds = happened.AtMicroseconds;
            places[i] = happened.Cause is { } cause
                ? places[cause] is { } sending ? Arrive(builder, happened, sending) : null
                : isShown(happened, arrivals[i])
                    ? builder.Add(happened.Lane, happened.Kind, happened.Text, happened.Changes)
                    : null;
            if (places[i] is not null && happened.Name is not null)
            {
                builder.Name(happened.Name);
            }
        }

        if (broken is { } after)
        {
            Break(builder, after);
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

    private static int Arrive(TraceBuilder builder, TraceEvent happened, int sending) =>
        happened.Kind == TraceEventKind.Drop
            ? builder.Drop(happened.Lane, sending, happened.Text)
            : builder.Receive(happened.Lane, sending, happened.Text, happened.Changes);

    private static void Break(TraceBuilder builder, (long AtMicroseconds, int Lane, string Text) broken)
    {
        builder.AtMicroseconds = broken.AtMicroseconds;
        builder.Add(broken.Lane, TraceEventKind.Violation, broken.Text);
    }
}
