using System.Text.RegularExpressions;
using Interview.Playback.Drawing;
using Interview.Simulation.Traces;

namespace Interview.Playback.Steering;

/// <summary>Describes a step's events: what happens, and the result if there is one.</summary>
internal static partial class SteeredStepText
{
    private const int MaxSentences = 3;
    private const int MaxLabelLength = 22;

    /// <summary>Describes the state before the first step.</summary>
    public static string DescribeOpening(Trace trace, int end) => string.Join(
        ' ',
        BuildSentences(trace, Enumerable.Range(0, end))
            .Where(sentence => !sentence.EndsWith(" starts.", StringComparison.Ordinal))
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
        var happens = sentences[0].Replace(
            "has ended and does nothing", "has already stopped, so this step is skipped", StringComparison.Ordinal);
        if (broken.Length > 0)
        {
            var violations = broken.Select(index => trace.Events[index].Text).Distinct(StringComparer.Ordinal);
            return (happens, string.Join(' ', violations));
        }

        var isThreadStep = trace.Lanes[trace.Events[first].Lane].Role == "thread";
        if (isThreadStep && events.Length > 1)
        {
            return (happens, string.Join(' ', DescribeResults(trace, first, end)));
        }

        var rest = sentences[1..];
        if (rest.Count > MaxSentences)
        {
            rest = [rest[0], .. rest.TakeLast(MaxSentences - 1)];
        }

        return (happens, string.Join(' ', rest));
    }

    /// <summary>A short label for a message, or empty if its sentence has none that fits.</summary>
    public static string GetLabel(TraceEvent sending)
    {
        var label = ContentRegex().Match(sending.Text).Groups["what"].Value;
        return label.Length <= MaxLabelLength ? label : "";
    }

    /// <summary>A message delivered in the same step is narrated on arrival. Some replies only say "done".</summary>
    private static bool IsNarrated(Trace trace, int index, int end)
    {
        var traceEvent = trace.Events[index];
        if (AcknowledgmentRegex().IsMatch(traceEvent.Text))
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
            .Select(traceEvent => SplitAtReceiver(trace, traceEvent))
            .GroupBy(entry => (entry.Before, entry.After), entry => entry.Receiver)
            .Select(receivers => JoinReceivers(receivers.Key.Before, [.. receivers], receivers.Key.After)),
    ];

    private static string JoinReceivers(string before, string[] receivers, string after)
    {
        var ending = receivers.Length > 1 ? after.Replace("its vote", "their votes", StringComparison.Ordinal) : after;
        return before + Prose.FormatList(receivers.Distinct(StringComparer.Ordinal)) + ending;
    }

    private static (string Before, string Receiver, string After) SplitAtReceiver(Trace trace, TraceEvent traceEvent)
    {
        var found = WordRegex().Matches(traceEvent.Text).Skip(1).LastOrDefault(word =>
            traceEvent.Kind is TraceEventKind.Send or TraceEventKind.Drop
            && trace.Lanes.Any(lane => lane.Id == word.Value));
        return found is null
            ? (traceEvent.Text, "", "")
            : (traceEvent.Text[..found.Index], found.Value, traceEvent.Text[(found.Index + found.Length)..]);
    }

    /// <summary>
    /// The results of a program's statements. The store's own sentence would only repeat the statements.
    /// </summary>
    private static List<string> DescribeResults(Trace trace, int first, int end)
    {
        // The first event sends the statements, and the store runs them in the next one.
        var execution = trace.Events[first + 1];
        var reply = trace.Events[end - 1];
        var read = NodeLabelTracker.ParseReads(execution).Select(FormatChange).ToArray();
        var results = new List<string>();
        if (read.Length > 0)
        {
            results.Add($"It sees {Prose.FormatList(read)}.");
        }

        if (!execution.Changes.IsEmpty)
        {
            results.Add($"Now {Prose.FormatList(execution.Changes.Select(FormatChange))}.");
        }

        if (reply != execution && !AcknowledgmentRegex().IsMatch(reply.Text))
        {
            results.Add(reply.Text);
        }

        if (results.Count > 0)
        {
            return results;
        }

        if (execution.Text.Contains(" locks ", StringComparison.Ordinal))
        {
            return ["No one else gets that lock for now."];
        }

        return ["The others see no change yet."];
    }

    private static string FormatChange(StateChange change) => $"{change.Variable} = {change.Value}";

    [GeneratedRegex(
        @"(?: for its (?<what>vote)| for the (?<what>lock)| to (?<what>prepare|commit|abort)\b| (?<what>read|write)s\b"
        + @"|(?:sends|publishes|answers with|answers|votes|acknowledges) (?!to |that |[A-Z](?!ccept))"
        + @"(?:the |an? |its )?""?(?<what>[^"".,(:]+?)""?(?: to | ?[.,(:]))",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex ContentRegex();

    [GeneratedRegex(@" (?:has its answer\.|knows [\w ]+ = )", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex AcknowledgmentRegex();

    [GeneratedRegex(@"\w+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex WordRegex();
}
