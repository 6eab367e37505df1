using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Playback.Playground.Logs;

/// <summary>One run of a log, and the part of it that is shown.</summary>
/// <param name="Runs">All runs of the log.</param>
/// <param name="Run">The index of the one that is shown.</param>
/// <param name="Whole">Its events.</param>
/// <param name="Part">Which of them are shown.</param>
public sealed record LogReport(ImmutableArray<ShiVizLog> Runs, int Run, Trace Whole, Excerpt Part)
{
    private const int PartSize = 60;
    private const int MaxTextLength = 240;
    private const int MaxListedLines = 5;

    /// <summary>With more processes, the clocks don't fit next to the events, and idle processes are omitted.</summary>
    private const int MaxStampedProcesses = 8;

    /// <summary>Whether the diagram has room for the clocks.</summary>
    public bool HasStamps => Whole.Lanes.Length <= (Part.IsWhole ? MaxStampedProcesses : MaxStampedProcesses / 2);

    /// <summary>The part as a trace of its own; a message that was sent before it has no arrow.</summary>
    public Trace Shown
    {
        get
        {
            var events = Whole.Events.Slice(Part.First, Part.Count);
            int[] lanes = HasStamps
                ? [.. Enumerable.Range(0, Whole.Lanes.Length)]
                : [.. events.Select(traceEvent => traceEvent.Lane).Distinct().Order()];
            var receivedSends = events.Select(traceEvent => traceEvent.Cause).OfType<int>().ToHashSet();
            var shownLanes = lanes.Select(index => Whole.Lanes[index])
                .Select(lane => lane with { Id = TryPageText.Truncate(lane.Id, 60) });
            return new Trace([.. shownLanes], [.. events.Select(ToShownEvent)]);

            TraceEvent ToShownEvent(TraceEvent traceEvent, int position)
            {
                var isUnreceivedSend =
                    traceEvent.Kind == TraceEventKind.Send && !receivedSends.Contains(Part.First + position);
                return new TraceEvent(
                    Array.IndexOf(lanes, traceEvent.Lane),
                    isUnreceivedSend ? TraceEventKind.Local : traceEvent.Kind,
                    TryPageText.Truncate(traceEvent.Text, MaxTextLength),
                    traceEvent.Cause >= Part.First ? traceEvent.Cause - Part.First : null,
                    [.. lanes.Select(lane => traceEvent.Stamp[lane])]);
            }
        }
    }

    /// <summary>A message about the input lines that were skipped, or null if there were none.</summary>
    public string? Skipped => Runs[Run].SkippedLines switch
    {
        [] => null,
        [var only] => $"Line {only} isn't part of any event, so we skipped it.",
        var lines => $"We skipped {TryPageText.FormatNumber(lines.Length)} lines that aren't part of any event: "
            + $"{ListLines(lines)}.",
    };

    /// <summary>Checks the limits and the clocks of one run.</summary>
    /// <param name="runs">The runs of a log.</param>
    /// <param name="run">The number of the one to show, from 1.</param>
    /// <param name="from">The number of the first event to show, from 1.</param>
    /// <exception cref="FormatException">It is too large, or its clocks are impossible.</exception>
    public static LogReport Build(ImmutableArray<ShiVizLog> runs, int run, int from)
    {
        var index = run >= 1 && run <= runs.Length ? run - 1 : 0;
        var log = runs[index];
        EnsureWithinLimit(runs.Length, TryLimits.MaxRuns, "runs");
        EnsureWithinLimit(log.EventCount, TryLimits.MaxEvents, "events");
        EnsureWithinLimit(log.ProcessCount, TryLimits.MaxProcesses, "processes");
        return new LogReport(runs, index, log.ToTrace(), Excerpt.From(from, PartSize, log.EventCount));
    }

    private static string ListLines(ImmutableArray<int> lines)
    {
        var listed = string.Join(", ", lines.Take(MaxListedLines));
        return lines.Length > MaxListedLines ? $"{listed}, and more" : listed;
    }

    private static void EnsureWithinLimit(int count, int limit, string what)
    {
        if (count > limit)
        {
            throw new FormatException(
                $"The log has {TryPageText.FormatNumber(count)} {what}. "
                    + $"We draw up to {TryPageText.FormatNumber(limit)}.");
        }
    }
}
