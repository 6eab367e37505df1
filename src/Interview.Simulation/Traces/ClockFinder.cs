using System.Text.RegularExpressions;

namespace Interview.Simulation.Traces;

/// <summary>Parses a log without a parser expression: each line with a vector clock is an event.</summary>
/// <remarks>
/// If most clocks share a line only with their process name, the event text is the line above or below. Otherwise it's
/// the rest of the line, and the process is inferred: its nth event has the smallest clock among those with n in its
/// entry.
/// </remarks>
internal static partial class ClockFinder
{
    /// <summary>Returns the events and the numbers of the skipped lines.</summary>
    /// <param name="text">The lines of one run.</param>
    /// <param name="firstLine">The number of the first line.</param>
    public static (List<LoggedEvent> Events, List<int> Skipped) Find(string text, int firstLine)
    {
        Line[] lines =
        [
            .. text.Split('\n').Index().Where(line => !string.IsNullOrWhiteSpace(line.Item))
                .Select(line => Read(line.Item, firstLine + line.Index)),
        ];
        return 2 * lines.Count(line => line.Host is not null) > lines.Count(line => line.Clock is not null)
            ? OnTwoLines(lines)
            : OnOneLine(lines);
    }

    private static Line Read(string text, int number)
    {
        Line[] found =
        [
            .. Clock().Matches(text).Take(8).Select(match => new Line(number, text)
            {
                Before = text[..match.Index],
                Clock = ShiVizReader.ParseClock(match.Value, number),
                After = text[(match.Index + match.Length)..],
            }),
        ];

        // A line can have other JSON too. The clock is the one that names a process of the line.
        return found.Length < 2
            ? found.FirstOrDefault() ?? new Line(number, text)
            : Array.Find(found, line => line.Clock!.Exists(entry => line.Names(entry.Host))) ?? found[^1];
    }

    private static (List<LoggedEvent>, List<int>) OnTwoLines(Line[] lines)
    {
        var step = lines[0].Host is null && lines[^1].Host is not null ? -1 : 1;
        var events = new List<LoggedEvent>();
        var skipped = new List<int>();
        foreach (var (index, line) in lines.Index())
        {
            if (line.Host is { } host)
            {
                var words = lines.ElementAtOrDefault(index + step) is { Host: null } beside ? beside.Text : "";
                events.Add(new LoggedEvent(line.Number, host, line.Clock!, words.Trim()));
            }
            else if (lines.ElementAtOrDefault(index - step)?.Host is null)
            {
                ShiVizReader.ThrowIfMalformedClock(line.Text, line.Number);
                skipped.Add(line.Number);
            }
        }

        return (events, skipped);
    }

    private static (List<LoggedEvent>, List<int>) OnOneLine(Line[] lines)
    {
        var clocked = Array.FindAll(lines, line => line.Clock is not null);
        if (clocked.Length == 0)
        {
            Array.ForEach(lines, line => ShiVizReader.ThrowIfMalformedClock(line.Text, line.Number));
        }

        var owners = new Dictionary<(string Host, int Time), int>();
        foreach (var line in clocked.OrderBy(line => line.Clock!.Sum(entry => (long)entry.Time)))
        {
            line.Clock!.ForEach(entry => owners.TryAdd(entry, line.Number));
        }

        var events = clocked.Select(line =>
        {
            var host = line.Clock!.Where(entry => owners[entry] == line.Number).Select(entry => entry.Host)
                .Take(100).OrderByDescending(line.Names).FirstOrDefault()
                ?? throw ShiVizReader.Fault(line.Number, "this clock doesn't advance for any process.");
            return new LoggedEvent(line.Number, host, line.Clock!, line.Rest(host));
        });
        return ([.. events], [.. lines.Where(line => line.Clock is null).Select(line => line.Number)]);
    }

    [GeneratedRegex(
        """\{\s*\\?"[^"{}]{1,200}"\s*:\s*[0-9]{1,9}\s*(?>(,\s*\\?"[^"{}]{1,200}"\s*:\s*[0-9]{1,9}\s*)*)\}""",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: -1)]
    private static partial Regex Clock();

    private sealed record Line(int Number, string Text)
    {
        public string Before { get; init; } = "";

        public List<(string Host, int Time)>? Clock { get; init; }

        public string After { get; init; } = "";

        /// <summary>
        /// The process name if the line has only an optional number, the name, and a clock; otherwise null.
        /// </summary>
        public string? Host
        {
            get
            {
                if (Clock is not null && string.IsNullOrWhiteSpace(After)
                    && Before.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries) is [.., var host] words
                    && (words.Length == 1 || (words.Length == 2 && words[0].All(char.IsAsciiDigit)))
                    && Clock.Exists(entry => entry.Host == host))
                {
                    return host;
                }

                return null;
            }
        }

        /// <summary>Whether a process is named shortly before the clock.</summary>
        public bool Names(string host) =>
            Before.AsSpan(Math.Max(0, Before.Length - 300)).Contains(host, StringComparison.Ordinal);

        /// <summary>
        /// Returns the event text: what follows the process and clock, or else the line without the clock.
        /// </summary>
        public string Rest(string host)
        {
            if (After.Any(char.IsLetter)
                && Before.TrimEnd().TrimEnd(']', ')', ':').EndsWith(host, StringComparison.Ordinal))
            {
                return After.Trim();
            }

            return $"{ClockLabel().Replace(Before, "")} {After.TrimStart()}".Trim();
        }
    }

    [GeneratedRegex(
        @"\s?(\b(vc|v?clock)[=:] ?)?$", RegexOptions.ExplicitCapture | RegexOptions.RightToLeft, -1)]
    private static partial Regex ClockLabel();
}
