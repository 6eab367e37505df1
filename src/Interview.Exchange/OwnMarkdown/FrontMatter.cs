using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Interview.Exchange.OwnMarkdown;

/// <summary>Edits single values of YAML front matter, and leaves all other lines as they were written.</summary>
public sealed class FrontMatter(IEnumerable<string> lines)
{
    private const string Fence = "---";

    private readonly List<string> _lines = [.. lines];

    /// <summary>Splits a text. If it has no front matter, all of it is the body.</summary>
    public static (FrontMatter? Keys, string Body) Split(string text)
    {
        var all = text.ReplaceLineEndings("\n").TrimStart().Split('\n');
        var end = all[0].TrimEnd() == Fence ? Array.FindIndex(all, 1, line => line.TrimEnd() == Fence) : -1;
        if (end < 0)
        {
            return (null, string.Join('\n', all));
        }

        return (new FrontMatter(all[1..end]), string.Join('\n', all[(end + 1)..]));
    }

    /// <summary>Gets a value, or an empty string. Invalid YAML, such as <c>Kafka: lag</c>, is read as text.</summary>
    public string Get(string key)
    {
        var raw = FindRawValue(key);
        if (raw is null)
        {
            return "";
        }

        return ParseScalar(raw) ?? raw.Trim();
    }

    /// <summary>Sets a value, in quotes if it needs them. An empty value removes the key.</summary>
    public void Set(string key, string value)
    {
        value = value.ReplaceLineEndings(" ").Trim();
        if (value.Length > 0 && FindRawValue(key) is { } raw && ParseScalar(raw) == value)
        {
            return;
        }

        var (start, count) = Locate(key);
        _lines.RemoveRange(start, count);
        if (value.Length > 0)
        {
            _lines.Insert(start, $"{key}: {Quote(value)}");
        }
    }

    public FrontMatter Clone() => new(_lines);

    public override string ToString() => $"{Fence}\n{string.Join('\n', _lines)}\n{Fence}\n";

    private static string Quote(string value)
    {
        var needsQuotes = value is "~" or "null" || ParseScalar($" {value}") != value;
        return needsQuotes ? $"'{value.Replace("'", "''", StringComparison.Ordinal)}'" : value;
    }

    private static string? ParseScalar(string raw)
    {
        try
        {
            var parser = new Parser(new StringReader($"key:{raw}"));
            parser.Consume<StreamStart>();
            parser.Consume<DocumentStart>();
            parser.Consume<MappingStart>();
            parser.Consume<Scalar>();
            var value = parser.Consume<Scalar>().Value;
            parser.Consume<MappingEnd>();
            return value.Trim();
        }
        catch (Exception error) when (error is YamlException or InvalidOperationException)
        {
            return null;
        }
    }

    private string? FindRawValue(string key)
    {
        var (start, count) = Locate(key);
        return count == 0 ? null : string.Join('\n', _lines.GetRange(start, count))[(key.Length + 1)..];
    }

    /// <summary>Finds a key's line and its continuation lines. A missing key belongs at the end.</summary>
    private (int Start, int Count) Locate(string key)
    {
        var start = _lines.FindIndex(line => line.StartsWith($"{key}:", StringComparison.Ordinal));
        if (start < 0)
        {
            return (_lines.Count, 0);
        }

        var continuationCount = _lines.Skip(start + 1).TakeWhile(line => line is "" or [' ', ..]).Count();
        return (start, 1 + continuationCount);
    }
}
