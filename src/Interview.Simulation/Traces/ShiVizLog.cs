using System.Collections.Immutable;
using System.Text.RegularExpressions;

namespace Interview.Simulation.Traces;

/// <summary>One run parsed from a log with vector clocks, in any layout.</summary>
/// <remarks>
/// As in ShiViz, a parser expression is a regular expression with the groups <c>host</c>, <c>clock</c> and
/// <c>event</c>. It can also be the log's first line, with the delimiter on the next. Without an expression, each line
/// with a clock such as <c>{"A": 2, "B": 1}</c> is an event.
/// </remarks>
public sealed class ShiVizLog
{
    private const string DefaultDelimiter = @"^=== (?<trace>.*) ===[ \t]*$";

    /// <summary>The states that the TLA+ model checker prints after the first, each with a host and a clock.</summary>
    private const string TlaStateExpression =
        @"^State (?!1:)\d+: <(?<event>\w+).*\n(/\\ .*\n)*?/\\ Host = (?<host>.*)\n"
        + """/\\ Clock = "(?<clock>.*)"(\n/\\ .*)*""";

    private readonly List<LoggedEvent> _events;

    private ShiVizLog(string name, (List<LoggedEvent> Events, List<int> Skipped) found)
    {
        Name = name;
        _events = found.Events;
        SkippedLines = [.. found.Skipped];
    }

    /// <summary>The run's name from the delimiter's <c>trace</c> group, or empty if it has none.</summary>
    public string Name { get; }

    /// <summary>The number of events; at least 1.</summary>
    public int EventCount => _events.Count;

    /// <summary>The number of processes that have events.</summary>
    public int ProcessCount => _events.Select(logged => logged.Host).Distinct(StringComparer.Ordinal).Count();

    /// <summary>The one-based numbers of non-empty lines that aren't part of any event.</summary>
    public ImmutableArray<int> SkippedLines { get; }

    /// <summary>Parses a log into its runs.</summary>
    /// <param name="text">The log.</param>
    /// <param name="expression">The parser expression, of at most 500 characters; null or blank for none.</param>
    /// <param name="delimiter">
    /// The pattern that separates runs; null or blank for lines such as <c>=== Run 2 ===</c>.
    /// </param>
    /// <param name="cancel">
    /// When canceled, the expression is rejected as too slow. Each match also times out after a second.
    /// </param>
    /// <returns>The runs that have events; at least one.</returns>
    /// <exception cref="FormatException">The log or an expression can't be read; the message says why.</exception>
    public static ImmutableArray<ShiVizLog> Read(
        string text, string? expression = null, string? delimiter = null, CancellationToken cancel = default)
    {
        var lines = text.TrimStart('\uFEFF').ReplaceLineEndings("\n").Split('\n');
        var headerPatterns = TakeExpressions(lines);
        text = string.Join('\n', lines);
        expression = TrimToNull(expression) ?? headerPatterns.Find(HasClockGroup);
        if (expression is null && text.Contains("\n/\\ Clock = \"", StringComparison.Ordinal))
        {
            expression = TlaStateExpression;
        }

        delimiter = TrimToNull(delimiter) ?? headerPatterns.Find(pattern => !HasClockGroup(pattern));
        var parser = expression is null ? null : new LogExpression(expression, "expression", "host", "clock", "event");
        var separator = new LogExpression(delimiter ?? DefaultDelimiter, "delimiter");
        var runs = SplitRuns(text, separator, cancel)
            .Select(part => new ShiVizLog(part.Name, FindEvents(parser, part.Text, part.Line, cancel)))
            .Where(run => run.EventCount > 0)
            .ToImmutableArray();
        if (runs.IsEmpty)
        {
            throw new FormatException(parser is null
                ? "No line has a vector clock such as {\"A\":1}."
                : "The expression matches nothing in this log.");
        }

        return runs;
    }

    /// <summary>Converts the run to a trace in causal order.</summary>
    /// <exception cref="FormatException">The clocks are inconsistent. The message gives the line.</exception>
    public Trace ToTrace() => ShiVizOrder.BuildTrace(_events);

    private static string? TrimToNull(string? text) => string.IsNullOrWhiteSpace(text) ? null : text.Trim();

    private static bool HasClockGroup(string pattern) => pattern.Contains("<clock>", StringComparison.Ordinal);

    /// <summary>Extracts the expressions at the top of a log and blanks their lines.</summary>
    private static List<string> TakeExpressions(string[] lines)
    {
        var taken = new List<string>();
        var expressionLines = lines.Index()
            .Where(line => !string.IsNullOrWhiteSpace(line.Item))
            .TakeWhile(line => line.Item.Contains("(?<", StringComparison.Ordinal));
        foreach (var (index, line) in expressionLines)
        {
            taken.Add(line.Trim());
            lines[index] = string.Empty;
        }

        return taken;
    }

    private static IEnumerable<(string Name, string Text, int Line)> SplitRuns(
        string text, LogExpression delimiter, CancellationToken cancel)
    {
        var name = string.Empty;
        var at = 0;
        var line = 1;
        foreach (var (start, match) in delimiter.Matches(text, cancel))
        {
            yield return (name, text[at..start], line);
            line += text.AsSpan(at, start + match.Length - at).Count('\n');
            name = match.Groups["trace"].Value.Trim();
            at = start + match.Length;
        }

        yield return (name, text[at..], line);
    }

    private static (List<LoggedEvent>, List<int>) FindEvents(
        LogExpression? parser, string text, int firstLine, CancellationToken cancel) =>
        parser is null ? ClockFinder.Find(text, firstLine) : MatchEvents(parser, text, firstLine, cancel);

    private static (List<LoggedEvent>, List<int>) MatchEvents(
        LogExpression parser, string text, int firstLine, CancellationToken cancel)
    {
        var events = new List<LoggedEvent>();
        var matchedLines = new HashSet<int>();
        var at = 0;
        var line = firstLine;
        foreach (var (start, match) in parser.Matches(text, cancel))
        {
            line += text.AsSpan(at, start - at).Count('\n');
            at = start;
            var lineCount = match.ValueSpan.TrimEnd('\n').Count('\n') + 1;
            matchedLines.UnionWith(Enumerable.Range(line, lineCount));
            events.Add(GetEvent(match, line));
        }

        var skipped = text.Split('\n').Index()
            .Where(item => !string.IsNullOrWhiteSpace(item.Item))
            .Select(item => firstLine + item.Index)
            .Where(number => !matchedLines.Contains(number))
            .ToList();
        return (events, skipped);
    }

    private static LoggedEvent GetEvent(Match match, int line)
    {
        var host = match.Groups["host"].Value.Trim();
        var clock = match.Groups["clock"];
        var clockOffset = Math.Clamp(clock.Index - match.Index, 0, match.Length);
        line += match.ValueSpan[..clockOffset].Count('\n');
        var entries = ShiVizReader.ParseClock(clock.Value, line);
        if (!entries.Exists(entry => entry.Host == host))
        {
            throw ShiVizReader.Fault(
                line, $"the clock has no entry for its host, \"{ShiVizReader.Truncate(host)}\".");
        }

        return new LoggedEvent(line, host, entries, match.Groups["event"].Value.Trim());
    }
}
