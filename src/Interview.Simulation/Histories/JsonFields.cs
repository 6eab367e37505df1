using System.Globalization;
using System.Text;
using System.Text.Json;

namespace Interview.Simulation.Histories;

/// <summary>The keys and values of one JSON object on a line, each with its column.</summary>
internal sealed class JsonFields
{
    private static readonly string[] KnownKeys =
        ["client", "call", "return", "do", "key", "value", "expected", "result", "failed"];

    private readonly Dictionary<string, (string Text, int At)> _fields = [with(StringComparer.Ordinal)];
    private readonly byte[] _line;
    private readonly int _lineNumber;
    private int _end;

    /// <summary>Reads the object.</summary>
    /// <param name="line">The text of the line.</param>
    /// <param name="number">The one-based line number.</param>
    /// <exception cref="FormatException">The line isn't an object with known keys and simple values.</exception>
    public JsonFields(string line, int number)
    {
        _line = Encoding.UTF8.GetBytes(line);
        _lineNumber = number;
        var json = new Utf8JsonReader(_line);
        try
        {
            Read(ref json);
        }
        catch (JsonException error)
        {
            var at = (int)(error.BytePositionInLine ?? 0);
            var isTruncated = at >= Encoding.UTF8.GetByteCount(line.TrimEnd());
            var reason = isTruncated ? DescribeTruncation(line.TrimEnd()) : Reason(error);
            throw Fault(at, $"a JSON object; {reason}");
        }
        catch (InvalidOperationException)
        {
            // An escaped lone surrogate is valid JSON, but not a valid string.
            throw Fault((int)json.TokenStartIndex, "a valid Unicode string");
        }
    }

    /// <summary>Returns a key's value as a string, or null if it is missing.</summary>
    public string? Find(string key) => _fields.TryGetValue(key, out var field) ? field.Text : null;

    /// <summary>Returns the value of a required key.</summary>
    public string Text(string key) => Find(key) ?? throw Missing(key);

    /// <summary>Creates an exception for a missing key.</summary>
    public FormatException Missing(string key) => Fault(_end, $"the key \"{key}\"");

    /// <summary>Creates an exception for an invalid value.</summary>
    public FormatException Fault(string key, string expected) =>
        Fault(_fields[key].At, $"{expected}, found \"{_fields[key].Text}\"");

    private FormatException Fault(int at, string expected)
    {
        var column = Encoding.UTF8.GetCharCount(_line.AsSpan(0, Math.Min(at, _line.Length))) + 1;
        return new FormatException(string.Create(
            CultureInfo.InvariantCulture, $"Line {_lineNumber}, column {column}: expected {expected}."));
    }

    private void Read(ref Utf8JsonReader json)
    {
        json.Read();
        if (json.TokenType != JsonTokenType.StartObject)
        {
            throw Fault((int)json.TokenStartIndex, "an object such as {\"client\": \"A\", \"call\": 0}");
        }

        while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
        {
            var name = json.GetString()!;
            var at = (int)json.TokenStartIndex;
            if (!KnownKeys.Contains(name, StringComparer.Ordinal))
            {
                throw Fault(at, $"one of the keys {string.Join(", ", KnownKeys)}, found \"{name}\"");
            }

            if (_fields.ContainsKey(name))
            {
                throw Fault(at, $"a unique key, found \"{name}\" again");
            }

            json.Read();
            at = (int)json.TokenStartIndex;
            _fields.Add(name, (Value(ref json), at));
        }

        _end = (int)json.TokenStartIndex;

        // This read throws if anything other than white space follows the object.
        json.Read();
    }

    private string Value(ref Utf8JsonReader json)
    {
        if (json.TokenType != JsonTokenType.StartArray)
        {
            return Scalar(ref json);
        }

        var values = new List<string>();
        while (json.Read() && json.TokenType != JsonTokenType.EndArray)
        {
            values.Add(Scalar(ref json));
        }

        return $"[{string.Join(' ', values)}]";
    }

    private string Scalar(ref Utf8JsonReader json) => json.TokenType switch
    {
        JsonTokenType.String => json.GetString()!,
        JsonTokenType.Number or JsonTokenType.True or JsonTokenType.False or JsonTokenType.Null =>
            Encoding.UTF8.GetString(json.ValueSpan),
        _ => throw Fault((int)json.TokenStartIndex, "a string, a number, true, false or null"),
    };

    /// <summary>Describes what a truncated line is missing.</summary>
    private static string DescribeTruncation(string line)
    {
        var open = new Stack<char>();
        var isInString = false;
        for (var i = 0; i < line.Length; i++)
        {
            switch (line[i])
            {
                case '\\':
                    i++;
                    break;
                case '"':
                    isInString = !isInString;
                    break;
                case '{' or '[' when !isInString:
                    open.Push(line[i] == '{' ? '}' : ']');
                    break;
                case '}' or ']' when !isInString:
                    open.TryPop(out _);
                    break;
            }
        }

        if (isInString)
        {
            return "a string is missing its closing quotation mark";
        }

        var end = open.TryPeek(out var bracket) ? bracket : '}';
        return line[^1] switch
        {
            ':' => "a value is missing after the colon",
            ',' => "the line ends after a comma",
            _ => $"the closing {end} is missing on this line",
        };
    }

    /// <summary>Returns the JSON parser's message without its line and byte position.</summary>
    private static string Reason(JsonException error)
    {
        var reason = error.Message.Split(" LineNumber:")[0].TrimEnd('.');
        return char.ToLowerInvariant(reason[0]) + reason[1..];
    }
}
