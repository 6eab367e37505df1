using System.Globalization;
using System.Text;

namespace Interview.Simulation.Traces;

/// <summary>Reads and writes traces in the ShiViz log format.</summary>
/// <remarks>
/// Each event takes two lines: the process and its vector clock as JSON, then the text. ShiViz expects the text first
/// unless given the expression <c>(?&lt;host&gt;\S*) (?&lt;clock&gt;{.*})\n(?&lt;event&gt;.*)</c>; this class reads
/// both orders. I. Beschastnikh et al., "Visualizing Distributed System Executions", ACM TOSEM 29(2), 2020. The format
/// omits roles, times, event kinds, and state. It also omits message drops, which no process observes and so have no
/// clock.
/// </remarks>
public static class ShiVizText
{
    /// <summary>Formats a trace as a ShiViz log.</summary>
    /// <returns>The log, with LF line endings. White space in process names becomes underscores.</returns>
    public static string Of(Trace trace)
    {
        var text = new StringBuilder();
        foreach (var happened in trace.Events.Where(happened => happened.Kind != TraceEventKind.Drop))
        {
            var clock = happened.Stamp.Index()
                .Where(entry => entry.Item > 0)
                .Select(entry => string.Create(
                    CultureInfo.InvariantCulture, $"{Quote(Host(trace, entry.Index))}:{entry.Item}"));
            text.Append(Host(trace, happened.Lane)).Append(" {").AppendJoin(", ", clock).Append("}\n")
                .Append(happened.Text.ReplaceLineEndings(" ")).Append('\n');
        }

        return text.ToString();
    }

    private static string Host(Trace trace, int lane) =>
        string.Concat(trace.Lanes[lane].Id.Select(character => char.IsWhiteSpace(character) ? '_' : character));

    private static string Quote(string name)
    {
        var quoted = new StringBuilder("\"");
        foreach (var character in name)
        {
            if (character is '"' or '\\')
            {
                quoted.Append('\\');
            }

            quoted.Append(character);
        }

        return quoted.Append('"').ToString();
    }
}
