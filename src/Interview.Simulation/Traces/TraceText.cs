using System.Globalization;

namespace Interview.Simulation.Traces;

/// <summary>Formats traces as plain text, one event per line, for reading and for test comparisons.</summary>
/// <remarks>
/// The columns are the one-based event number, the time if any, the process, the event kind (with its cause's number),
/// the text, and state changes in braces.
/// </remarks>
public static class TraceText
{
    private const decimal MicrosecondsInSecond = 1_000_000;

    /// <summary>The number of leading columns that are right-aligned: the event number and the time.</summary>
    private const int NumericColumnCount = 2;

    /// <summary>Formats a trace as aligned plain text.</summary>
    /// <returns>One line per event, each ending in a line feed.</returns>
    public static string Of(Trace trace)
    {
        string[][] rows = [.. trace.Events.Select((_, i) => Columns(trace, i))];
        var widths = Enumerable.Range(0, rows.FirstOrDefault([]).Length)
            .Select(column => rows.Max(row => row[column].Length))
            .ToArray();
        return string.Concat(rows.Select(row => $"{Line(row, widths)}\n"));
    }

    /// <summary>Formats an event's kind and cause, such as <c>receive 3</c>.</summary>
    private static string FormatKind(TraceEvent happened)
    {
        var name = happened.Kind.ToString().ToLowerInvariant();
        return happened.Cause is { } cause ? string.Create(CultureInfo.InvariantCulture, $"{name} {cause + 1}") : name;
    }

    private static string[] Columns(Trace trace, int index)
    {
        var happened = trace.Events[index];
        var text = happened.Text.ReplaceLineEndings(" ");
        if (!happened.Changes.IsEmpty)
        {
            var changes = happened.Changes.Select(change => $"{change.Variable} = {change.Value}");
            text += "  {" + string.Join(", ", changes) + "}";
        }

        return
        [
            (index + 1).ToString(CultureInfo.InvariantCulture),
            Time(happened.AtMicroseconds),
            trace.Lanes[happened.Lane].Id,
            FormatKind(happened),
            text,
        ];
    }

    private static string Time(long? microseconds) => microseconds is { } time
        ? string.Create(CultureInfo.InvariantCulture, $"{time / MicrosecondsInSecond:0.######} s")
        : string.Empty;

    private static string Line(string[] row, int[] widths)
    {
        var cells = row.Index()
            .Where(cell => widths[cell.Index] > 0)
            .Select(cell => cell.Index < NumericColumnCount
                ? cell.Item.PadLeft(widths[cell.Index])
                : cell.Item.PadRight(widths[cell.Index]));
        return string.Join("  ", cells).TrimEnd();
    }
}
