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
    private const int MaxClocksPerLine = 8;
    private const int MaxHostCandidates = 100;

    /// <summary>How many characters before a clock are searched for the name of its process.</summary>
    private const int MaxNameDistance = 300;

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
        var hostLineCount = lines.Count(line => line.Host is not null);
        var clockLineCount = lines.Count(line => line.Clock is not null);
        var areMostClocksOnHostLines = 2 * hostLineCount > clockLineCount;
        return areMostClocksOnHostLines ? ParseTwoLineEvents(lines) : ParseOneLineEvents(lines);
    }

    private static Line Read(string text, int number)
    {
        Line[] found =
        [
            .. Clock().Matches(text).Take(MaxClocksPerLine).Select(match => new Line(number, text)
            {
                Before = text[..match.Index],
                Clock = ShiVizReader.ParseClock(match.Value, number),
                After = text[(match.Index + match.Length)..],
            }),
        ];

        if (found.Length == 0)
        {
            return new Line(number, text);
        }

        if (found.Length == 1)
        {
            return found[0];
        }

        // A line can contain other JSON too. Prefer the object that has an entry for a process named before it.
        return Array.Find(found, line => line.Clock!.Exists(entry => line.Mentions(entry.Host))) ?? found[^1];
    }

    private static (List<LoggedEvent>, List<int>) ParseTwoLineEvents(Line[] lines)
    {
        var isTextAboveClock = lines[0].Host is null && lines[^1].Host is not null;
        var textOffset = isTextAboveClock ? -1 : 1;
        var events = new List<LoggedEvent>();
        var skipped = new List<int>();
        foreach (var (index, line) in lines.Index())
        {
            if (line.Host is { } host)
            {
                var neighbor = lines.ElementAtOrDefault(index + textOffset);
                var eventText = neighbor is { Host: null } ? neighbor.Text : "";
                events.Add(new LoggedEvent(line.Number, host, line.Clock!, eventText.Trim()));
            }
            else if (lines.ElementAtOrDefault(index - textOffset)?.Host is null)
            {
                ShiVizReader.ThrowIfMalformedClock(line.Text, line.Number);
                skipped.Add(line.Number);
            }
        }

        return (events, skipped);
    }

    private static (List<LoggedEvent>, List<int>) ParseOneLineEvents(Line[] lines)
    {
        var clockLines = Array.FindAll(lines, line => line.Clock is not null);
        if (clockLines.Length == 0)
        {
            foreach (var line in lines)
            {
                ShiVizReader.ThrowIfMalformedClock(line.Text, line.Number);
            }
        }

        var ownerLines = FindOwnerLines(clockLines);
        var events = new List<LoggedEvent>();
        foreach (var line in clockLines)
        {
            var host = InferHost(line, ownerLines);
            events.Add(new LoggedEvent(line.Number, host, line.Clock!, line.GetEventText(host)));
        }

        var skipped = lines.Where(line => line.Clock is null).Select(line => line.Number).ToList();
        return (events, skipped);
    }

    /// <summary>Maps each clock entry to the number of the line with the smallest clock that contains it.</summary>
    private static Dictionary<(string Host, int Time), int> FindOwnerLines(Line[] clockLines)
    {
        var ownerLines = new Dictionary<(string Host, int Time), int>();
        foreach (var line in clockLines.OrderBy(line => line.Clock!.Sum(entry => (long)entry.Time)))
        {
            foreach (var entry in line.Clock!)
            {
                ownerLines.TryAdd(entry, line.Number);
            }
        }

        return ownerLines;
    }

    /// <summary>Returns a process whose clock entry a line owns, preferring one that the line names.</summary>
    private static string InferHost(Line line, Dictionary<(string Host, int Time), int> ownerLines)
    {
        var candidates = line.Clock!
            .Where(entry => ownerLines[entry] == line.Number)
            .Select(entry => entry.Host)
            .Take(MaxHostCandidates)
            .ToList();
        if (candidates.Count == 0)
        {
            throw ShiVizReader.Fault(line.Number, "this clock doesn't advance for any process.");
        }

        return candidates.Find(line.Mentions) ?? candidates[0];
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
                if (Clock is null || !string.IsNullOrWhiteSpace(After))
                {
                    return null;
                }

                var words = Before.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
                var isNumberAndName = words.Length == 2 && words[0].All(char.IsAsciiDigit);
                if (words.Length != 1 && !isNumberAndName)
                {
                    return null;
                }

                var host = words[^1];
                return Clock.Exists(entry => entry.Host == host) ? host : null;
            }
        }

        /// <summary>Whether a process is named shortly before the clock.</summary>
        public bool Mentions(string host) =>
            Before.AsSpan(Math.Max(0, Before.Length - MaxNameDistance)).Contains(host, StringComparison.Ordinal);

        /// <summary>
        /// Returns the event text: what follows the process and clock, or else the line without the clock.
        /// </summary>
        public string GetEventText(string host)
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
        @"\s?(\b(vc|v?clock)[=:] ?)?$",
        RegexOptions.ExplicitCapture | RegexOptions.RightToLeft,
        matchTimeoutMilliseconds: -1)]
    private static partial Regex ClockLabel();
}
