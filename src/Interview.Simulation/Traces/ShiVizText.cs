using System.Globalization;
using System.Text;

namespace Interview.Simulation.Traces;

/// <summary>A trace as a log for ShiViz.</summary>
/// <remarks>
/// Two lines an event: the process and its vector clock as JSON, then the text. ShiViz expects the text first, unless
/// it is given the expression <c>(?&lt;host&gt;\S*) (?&lt;clock&gt;{.*})\n(?&lt;event&gt;.*)</c>; here both are read.
/// I. Beschastnikh et al., "Visualizing Distributed System Executions", ACM TOSEM 29(2), 2020. A log says nothing of
/// roles, times, kinds and states, and an event of which its process knows nothing, the loss of a message, has no
/// clock: those are left out.
/// </remarks>
public static class ShiVizText
{
    /// <summary>Writes a trace.</summary>
    /// <param name="trace">The trace.</param>
    /// <returns>The log, each line ended by a line feed. Blanks in the names of processes become underscores.</returns>
    public static string Of(Trace trace)
    {
        var text = new StringBuilder();
        foreach (var happened in trace.Events.Where(happened => happened.Kind != TraceEventKind.Drop))
        {
            var clock = happened.Stamp.Index()
                .Where(entry => entry.Item > 0)
                .Select(entry => string.Create(
                    CultureInfo.InvariantCulture, $"{Quoted(Host(trace, entry.Index))}:{entry.Item}"));
            text.Append(Host(trace, happened.Lane)).Append(" {").AppendJoin(", ", clock).Append("}\n")
                .Append(happened.Text.ReplaceLineEndings(" ")).Append('\n');
        }

        return text.ToString();
    }

    /// <summary>Reads a log.</summary>
    /// <param name="text">
    /// The log of one run. Empty lines between events count for nothing, nor do expressions for ShiViz above them.
    /// </param>
    /// <returns>
    /// The events in an order in which causes come first. Where a clock shows news of another process, the event is a
    /// receipt, and the latest event that it knows of is the sending.
    /// </returns>
    /// <exception cref="FormatException">The log is malformed; the message says in which line and column.
    /// </exception>
    public static Trace Read(string text) => ShiVizOrder.TraceOf(new ShiVizReader(text).Read());

    private static string Host(Trace trace, int lane) =>
        string.Concat(trace.Lanes[lane].Id.Select(character => char.IsWhiteSpace(character) ? '_' : character));

    private static string Quoted(string name)
    {
        var quoted = new StringBuilder("\"");
        foreach (var character in name)
        {
            quoted.Append(character is '"' or '\\' ? "\\" : string.Empty).Append(character);
        }

        return quoted.Append('"').ToString();
    }
}
