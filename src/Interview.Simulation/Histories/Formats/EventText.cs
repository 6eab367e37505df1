using System.Globalization;

namespace Interview.Simulation.Histories.Formats;

/// <summary>Finds the events of a history in EDN or in a log.</summary>
internal sealed class EventText(string text)
{
    private const string Example = "{:process 0, :type :invoke, :f :read, :value nil}";

    /// <summary>The characters allowed before the first event.</summary>
    private const string Opening = "[( \t\r\n,";

    private static readonly EdnValue Nil = new(EdnKind.Word, "nil", [], 0);

    /// <summary>Whether a text is a history in EDN: maps with keywords, in a vector or one after the other.</summary>
    public static bool IsEdn(string text)
    {
        var content = text.AsSpan().TrimStart(Opening);
        while (content is [';', ..])
        {
            // Skip leading comments.
            var end = content.IndexOf('\n');
            content = end < 0 ? default : content[end..].TrimStart(Opening);
        }

        var startsWithKeywordMap = content is ['{', .. var inside] && inside.TrimStart() is [':', ..];
        return startsWithKeywordMap || content.StartsWith("#jepsen", StringComparison.Ordinal);
    }

    /// <summary>Whether a text is a log that has events of a history in it.</summary>
    public static bool IsLog(string text) => Array.Exists(text.Split('\n'), line => IndexOfType(line) >= 0);

    /// <summary>Parses events from EDN maps.</summary>
    public IEnumerable<HistoryEvent> ReadMaps()
    {
        var reader = new EdnReader(text);
        while (reader.ReadNext() is { } value)
        {
            var maps = value.Kind == EdnKind.List ? value.Items : [value];
            foreach (var map in maps)
            {
                yield return new HistoryEvent(
                    GetRequired(map, ":process"),
                    ValidateType(GetRequired(map, ":type"), map.At),
                    GetRequired(map, ":f"),
                    map.Find(":key")?.ToString(),
                    map.Find(":value") ?? Nil,
                    map.At);
            }
        }
    }

    /// <summary>Parses events from log lines, skipping unrelated lines.</summary>
    public IEnumerable<HistoryEvent> ReadLines()
    {
        var at = 0;
        foreach (var (index, line) in text.Split('\n').Index())
        {
            var typeIndex = IndexOfType(line);
            if (typeIndex >= 0)
            {
                yield return ParseLine(line, index + 1, typeIndex, at);
            }
            else
            {
                RejectUnknownType(line, at);
            }

            at += line.Length + 1;
        }
    }

    /// <summary>Creates a parse exception for the line at a position.</summary>
    public FormatException Fault(int at, string problem) => new(string.Create(
        CultureInfo.InvariantCulture, $"Line {text.AsSpan(0, at).Count('\n') + 1}: {problem}"));

    private static HistoryEvent ParseLine(string line, int number, int typeIndex, int at)
    {
        var process = line[..typeIndex].TrimEnd().Split(' ', '\t')[^1];
        var reader = new EdnReader(line, typeIndex, number);
        var type = reader.ReadNext();
        var function = reader.ReadNext();
        var value = reader.ReadNext();
        return new HistoryEvent(
            process, type!.Text, function?.Text ?? string.Empty, Key: null, value ?? Nil, at + typeIndex);
    }

    private static string[] SplitWords(string line) => line.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Returns the index of the event type in a line, or -1 if the line has no event.</summary>
    private static int IndexOfType(string line)
    {
        foreach (var type in HistoryEvent.Types)
        {
            var typeIndex = line.IndexOf(type, StringComparison.Ordinal);
            if (typeIndex > 1 && char.IsWhiteSpace(line[typeIndex - 1])
                && line.AsSpan(typeIndex + type.Length) is [' ' or '\t', ..])
            {
                return typeIndex;
            }
        }

        return -1;
    }

    private string GetRequired(EdnValue map, string key)
    {
        if (map.Kind != EdnKind.Map)
        {
            throw Fault(map.At, $"expected an event such as {Example}.");
        }

        var value = map.Find(key) ?? throw Fault(map.At, $"the event has no {key}, as in {Example}.");
        return value.ToString();
    }

    /// <summary>Throws if a line starts like an event, with a process and a keyword, but the type is unknown.</summary>
    private void RejectUnknownType(string line, int at)
    {
        var words = SplitWords(line);
        if (words.Length >= 2 && words[0].All(char.IsAsciiDigit) && words[1].StartsWith(':'))
        {
            ValidateType(words[1], at);
        }
    }

    private string ValidateType(string type, int at)
    {
        if (!HistoryEvent.Types.Contains(type, StringComparer.Ordinal))
        {
            throw Fault(at, $"expected {string.Join(", ", HistoryEvent.Types)} as the type, found {type}.");
        }

        return type;
    }
}
