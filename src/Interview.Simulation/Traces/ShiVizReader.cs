using System.Globalization;
using System.Text;

namespace Interview.Simulation.Traces;

/// <summary>Reads a ShiViz log line by line.</summary>
/// <remarks>The process and clock can appear above each event's text or, as ShiViz expects, below it.</remarks>
internal sealed class ShiVizReader(string log)
{
    private const int MaxQuoteLength = 60;

    private readonly string[] _lines = log.ReplaceLineEndings("\n").Split('\n');
    private int _line;

    /// <summary>Returns the events in log order.</summary>
    public List<LoggedEvent> Read()
    {
        SkipHeader();
        var events = new List<LoggedEvent>();
        var isTextFirst = _line < _lines.Length && !HasClock(_lines[_line]) && IsClockNext();
        for (; _line < _lines.Length; _line++)
        {
            if (IsBetweenRuns(isTextFirst))
            {
                throw Fault(_line + 1, $"\"{_lines[_line].Trim()}\" begins another run. Provide one run at a time.");
            }

            if (!string.IsNullOrWhiteSpace(_lines[_line]))
            {
                events.Add(isTextFirst ? ReadTextAndEvent() : ReadEvent());
            }
        }

        return events;
    }

    /// <summary>Creates an exception for an error on a line.</summary>
    public static FormatException Fault(int line, string fault) =>
        new(string.Create(CultureInfo.InvariantCulture, $"Line {line}: {fault}"));

    /// <summary>Parses a standalone clock and returns its positive entries. Accepts TLA+'s escaped quotes.</summary>
    public static List<(string Host, int Time)> ParseClock(string text, int line)
    {
        var isEscaped = text.AsSpan().TrimStart("{ \t").StartsWith('\\');
        try
        {
            var plain = isEscaped ? text.Replace("\\\"", "\"", StringComparison.Ordinal) : text;
            return ReadClock(new TextCursor(plain), ownHost: string.Empty).FindAll(entry => entry.Time > 0);
        }
        catch (FormatException)
        {
            throw Fault(line, $"expected a vector clock such as {{\"A\":1}}, found “{Truncate(text)}”.");
        }
    }

    /// <summary>Throws a parse error if an unrecognized line starts like a process and its clock.</summary>
    public static void ThrowIfMalformedClock(string text, int line)
    {
        if (HasClock(text))
        {
            var cursor = new TextCursor(text, text.IndexOf('{', StringComparison.Ordinal), line);
            var host = text[..cursor.Position].TrimEnd().Split([' ', '\t'])[^1];
            ReadClock(cursor, host);
            throw cursor.FaultAt(0, $"a clock with an entry for {Truncate(host)}");
        }
    }

    /// <summary>Truncates text for quoting in an error message.</summary>
    public static string Truncate(string text) =>
        text.Length <= MaxQuoteLength ? text : $"{text.AsSpan(0, MaxQuoteLength - 1)}…";

    private void SkipHeader()
    {
        var lastLine = Array.FindLast(_lines, line => !string.IsNullOrWhiteSpace(line)) ?? string.Empty;
        var isTextFirst = HasClock(lastLine);
        while (_line < _lines.Length && IsHeaderLine(isTextFirst))
        {
            _line++;
        }
    }

    private bool IsHeaderLine(bool isTextFirst) =>
        string.IsNullOrWhiteSpace(_lines[_line]) || IsExpression(_lines[_line]) || IsBetweenRuns(isTextFirst);

    /// <summary>Whether a line is a ShiViz expression, which GoVector writes at the top of a log.</summary>
    private static bool IsExpression(string line) => line.Contains("(?<", StringComparison.Ordinal);

    /// <summary>Whether the line is a delimiter such as <c>=== Run 2 ===</c> rather than event text.</summary>
    private bool IsBetweenRuns(bool isTextFirst) =>
        _lines[_line].Trim() is ['=', '=', '=', .., '=', '=', '='] && !(isTextFirst && IsClockNext());

    private bool IsClockNext() =>
        HasClock(_lines.Skip(_line + 1).FirstOrDefault(line => !string.IsNullOrWhiteSpace(line), string.Empty));

    private LoggedEvent ReadEvent()
    {
        var (host, clock) = ReadHost();
        var number = _line + 1;
        _line++;
        if (_line < _lines.Length && _lines[_line].Length > 0)
        {
            return new LoggedEvent(number, host, clock, _lines[_line]);
        }

        throw new TextCursor(string.Empty, line: number + 1).Fault("the text of the event");
    }

    private LoggedEvent ReadTextAndEvent()
    {
        var text = _lines[_line];
        _line++;
        if (_line == _lines.Length)
        {
            throw new TextCursor(string.Empty, line: _line + 1).Fault("a process and its clock");
        }

        var (host, clock) = ReadHost();
        return new LoggedEvent(_line + 1, host, clock, text);
    }

    private (string Host, List<(string Host, int Time)> Clock) ReadHost()
    {
        var cursor = new TextCursor(_lines[_line], line: _line + 1);
        var host = cursor.TakeWhile(character => !char.IsWhiteSpace(character));
        cursor.SkipBlanks();
        if (IsTime(host) && !cursor.IsAtEnd && cursor.Next != '{')
        {
            host = cursor.TakeWhile(character => !char.IsWhiteSpace(character));
        }

        var clock = ReadClock(cursor, host);
        if (!clock.Exists(entry => entry.Host == host))
        {
            throw cursor.FaultAt(0, $"a clock with an entry for {host}");
        }

        return (host, clock.FindAll(entry => entry.Time > 0));
    }

    /// <summary>Whether a word is the time of day, which GoVector can write before the process.</summary>
    private static bool IsTime(string word) => word.Length > 0 && word.All(char.IsAsciiDigit);

    private static List<(string Host, int Time)> ReadClock(TextCursor cursor, string ownHost)
    {
        Expect(cursor, '{', "a vector clock such as {\"A\":1}");
        var clock = new List<(string Host, int Time)>();
        var seenHosts = new HashSet<string>(StringComparer.Ordinal);
        do
        {
            cursor.SkipBlanks();
            var position = cursor.Position;
            var host = ReadName(cursor);
            if (!seenHosts.Add(host))
            {
                throw cursor.FaultAt(position, "a process that is not yet in the clock");
            }

            Expect(cursor, ':', "a colon");

            // An entry of 0 says that nothing is known of another process yet.
            var minTime = host == ownHost ? 1 : 0;
            clock.Add((host, ReadTime(cursor, minTime)));
            cursor.SkipBlanks();
        }
        while (cursor.TryTake(','));
        Expect(cursor, '}', "a comma or a closing brace");
        cursor.SkipBlanks();
        if (!cursor.IsAtEnd)
        {
            throw cursor.Fault("the end of the line");
        }

        return clock;
    }

    private static int ReadTime(TextCursor cursor, int min)
    {
        cursor.SkipBlanks();
        var position = cursor.Position;
        var expected = min == 0 ? "a whole number, 0 or more" : "a whole number, 1 or more";
        var time = cursor.ReadInteger(expected);
        if (time < min || time > int.MaxValue)
        {
            throw cursor.FaultAt(position, expected);
        }

        return (int)time;
    }

    private static string ReadName(TextCursor cursor)
    {
        Expect(cursor, '"', "the name of a process in quotation marks");
        var name = new StringBuilder();
        while (!cursor.IsAtEnd && cursor.Next != '"')
        {
            // A backslash escapes the next character, which is then taken as it is.
            cursor.TryTake('\\');
            name.Append(cursor.Next);
            cursor.TryTake(cursor.Next);
        }

        Expect(cursor, '"', "a quotation mark");
        return name.ToString();
    }

    private static void Expect(TextCursor cursor, char character, string expected)
    {
        cursor.SkipBlanks();
        if (!cursor.TryTake(character))
        {
            throw cursor.Fault(expected);
        }
    }

    /// <summary>Whether a line begins with a word and a clock.</summary>
    private static bool HasClock(string line)
    {
        var clockStart = line.IndexOf('{', StringComparison.Ordinal);
        if (clockStart <= 0)
        {
            return false;
        }

        var words = line[..clockStart].TrimEnd().Split([' ', '\t']);
        var startsWithHost = words.Length == 1 || (words.Length == 2 && IsTime(words[0]));
        return startsWithHost && line[(clockStart + 1)..].TrimStart().StartsWith('"');
    }
}
