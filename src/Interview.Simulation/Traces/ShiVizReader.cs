using System.Globalization;
using System.Text;

namespace Interview.Simulation.Traces;

/// <summary>Reads the vector clocks of a ShiViz log, and reports errors by line.</summary>
internal static class ShiVizReader
{
    private const int MaxQuoteLength = 60;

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
