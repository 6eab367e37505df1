using System.Globalization;
using System.Text;

namespace Interview.Simulation.Traces;

/// <summary>Exports traces as Mermaid sequence diagrams.</summary>
/// <remarks>
/// Mermaid's arrows are horizontal, so a message is drawn where it arrives. The send appears as a note unless the
/// message arrives immediately. A lost message ends in a cross.
/// </remarks>
public static class MermaidText
{
    /// <summary>Formats a trace as a Mermaid sequence diagram.</summary>
    /// <returns>The diagram, each line ended by a line feed.</returns>
    public static string Of(Trace trace)
    {
        var text = new StringBuilder("sequenceDiagram\n");
        foreach (var (i, lane) in trace.Lanes.Index())
        {
            var label = lane.Role == lane.Id ? lane.Id : $"{lane.Id} ({lane.Role})";
            text.Append(CultureInfo.InvariantCulture, $"    participant L{i} as {Escape(label)}\n");
        }

        for (var i = 0; i < trace.Events.Length; i++)
        {
            foreach (var line in Lines(trace, i))
            {
                text.Append("    ").Append(line).Append('\n');
            }
        }

        return text.ToString();
    }

    private static IEnumerable<string> Lines(Trace trace, int index)
    {
        var happened = trace.Events[index];
        var lane = string.Create(CultureInfo.InvariantCulture, $"L{happened.Lane}");
        var note = $"Note over {lane}: {Escape(GetPrefix(happened) + happened.Text)}";
        switch (happened.Kind)
        {
            case TraceEventKind.Send when ArrivesImmediately(trace, index):
                yield break;
            case TraceEventKind.Receive or TraceEventKind.Drop when happened.Cause is { } cause:
                var sent = trace.Events[cause];
                var arrow = happened.Kind == TraceEventKind.Drop ? "-x" : "->>";
                var message = GetMessage(trace, sent, happened);
                yield return string.Create(
                    CultureInfo.InvariantCulture, $"L{sent.Lane}{arrow}{lane}: {Escape(message ?? sent.Text)}");
                if (message is null)
                {
                    yield return note;
                }

                break;
            default:
                yield return note;
                break;
        }
    }

    private static bool ArrivesImmediately(Trace trace, int sendIndex) =>
        sendIndex + 1 < trace.Events.Length && trace.Events[sendIndex + 1].Cause == sendIndex;

    /// <summary>Returns the message name, or null if the receive event says more than a labeled arrow would.</summary>
    private static string? GetMessage(Trace trace, TraceEvent sent, TraceEvent arrival)
    {
        var from = trace.Lanes[sent.Lane].Id;
        var to = trace.Lanes[arrival.Lane].Id;
        var beforeRecipient = sent.Text.Split($" to {to}.")[0];
        if (beforeRecipient.Split(" sends ") is [_, var message]
            && arrival.Text.Equals($"{to} gets {message} from {from}.", StringComparison.OrdinalIgnoreCase))
        {
            return message;
        }

        return null;
    }

    private static string GetPrefix(TraceEvent happened) => happened.Kind switch
    {
        TraceEventKind.Violation when !happened.Text.StartsWith("Broken", StringComparison.Ordinal) =>
            "Broken invariant: ",
        TraceEventKind.Drop => "Lost: ",
        _ => string.Empty,
    };

    /// <summary>Escapes Mermaid's special characters.</summary>
    private static string Escape(string text)
    {
        var escaped = new StringBuilder(text.Length);
        foreach (var character in text.ReplaceLineEndings("\n"))
        {
            switch (character)
            {
                case '\n':
                    escaped.Append("<br/>");
                    break;
                case '#' or ';' or '<' or '>' or '%' or '{' or '}' or '&' or '"':
                    escaped.Append(CultureInfo.InvariantCulture, $"#{(int)character};");
                    break;
                default:
                    escaped.Append(character);
                    break;
            }
        }

        return escaped.ToString();
    }
}
