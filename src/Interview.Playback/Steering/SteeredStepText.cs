using Interview.Playback.Drawing;
using Interview.Simulation.Programs;
using Interview.Simulation.Traces;

namespace Interview.Playback.Steering;

/// <summary>Describes a step's events: what happens, and the result if there is one.</summary>
internal static class SteeredStepText
{
    private const int MaxSentences = 3;

    /// <summary>Describes the state before the first step.</summary>
    public static string DescribeOpening(Trace trace, int end) => string.Join(
        ' ',
        BuildSentences(trace, Enumerable.Range(0, end).Where(index => !trace.Events[index].IsRoutine))
            .TakeLast(MaxSentences));

    /// <summary>Describes the events in an index range.</summary>
    public static (string Happens, string Why) Describe(Trace trace, int first, int end)
    {
        if (first == end)
        {
            return ("The next statement has to wait.", "Another transaction holds the lock that it needs.");
        }

        var events = Enumerable.Range(first, end - first).ToArray();
        var broken = events.Where(index => trace.Events[index].Kind == TraceEventKind.Violation).ToArray();
        var narrated = events.Where(i => i == first || (!broken.Contains(i) && IsNarrated(trace, i, end)));
        var sentences = BuildSentences(trace, narrated);
        var happens = sentences[0];
        if (broken.Length > 0)
        {
            var violations = broken.Select(index => trace.Events[index].Text).Distinct(StringComparer.Ordinal);
            return (happens, string.Join(' ', violations));
        }

        // In a program, the first event sends the statements, and the store runs them in the next one.
        if (events.Length > 1 && trace.Events[first + 1] is { Data: ExecutedStep step } execution)
        {
            return (happens, string.Join(' ', DescribeResults(step, execution, reply: trace.Events[end - 1])));
        }

        var rest = sentences[1..];
        if (rest.Count > MaxSentences)
        {
            rest = [rest[0], .. rest.TakeLast(MaxSentences - 1)];
        }

        return (happens, string.Join(' ', rest));
    }

    /// <summary>A message delivered in the same step is narrated on arrival. Some replies only say "done".</summary>
    private static bool IsNarrated(Trace trace, int index, int end)
    {
        var traceEvent = trace.Events[index];
        if (traceEvent.IsRoutine)
        {
            return false;
        }

        var arrivesInSameStep =
            traceEvent.Kind == TraceEventKind.Send && trace.Events[index..end].Any(later => later.Cause == index);
        return !arrivesInSameStep;
    }

    /// <summary>The same message to several nodes is one sentence.</summary>
    private static List<string> BuildSentences(Trace trace, IEnumerable<int> events) =>
    [
        .. events.Select(index => trace.Events[index])
            .GroupBy(traceEvent => traceEvent.Message?.Broadcast?.Format("") ?? traceEvent.Text, StringComparer.Ordinal)
            .Select(copies => JoinRecipients(trace, [.. copies])),
    ];

    private static string JoinRecipients(Trace trace, TraceEvent[] copies)
    {
        if (copies.Length == 1 || copies[0].Message?.Broadcast is not { } sentence)
        {
            return copies[0].Text;
        }

        var recipients = copies.Select(copy => trace.Lanes[copy.Message!.To].Id).Distinct(StringComparer.Ordinal);
        return sentence.Format(Prose.FormatList(recipients), copies.Length);
    }

    /// <summary>
    /// The results of a program's statements. The store's own sentence would only repeat the statements.
    /// </summary>
    private static List<string> DescribeResults(ExecutedStep step, TraceEvent execution, TraceEvent reply)
    {
        var read = step.Reads.Select(FormatChange).ToArray();
        var results = new List<string>();
        if (read.Length > 0)
        {
            results.Add($"It sees {Prose.FormatList(read)}.");
        }

        if (!execution.Changes.IsEmpty)
        {
            results.Add($"Now {Prose.FormatList(execution.Changes.Select(FormatChange))}.");
        }

        if (reply != execution && !reply.IsRoutine)
        {
            results.Add(reply.Text);
        }

        if (results.Count > 0)
        {
            return results;
        }

        if (step.Lock is not null)
        {
            return ["No one else gets that lock for now."];
        }

        return ["The others see no change yet."];
    }

    private static string FormatChange(StateChange change) => $"{change.Variable} = {change.Value}";
}
