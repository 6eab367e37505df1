using System.Buffers;
using System.Collections.Immutable;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;

namespace Interview.Simulation.Histories;

/// <summary>Reads and writes histories in JSON Lines format.</summary>
/// <remarks>
/// Each line holds one operation, and blank lines are ignored. See <see cref="HistoryText"/> for the meaning of each
/// field.
/// <code>
/// {"client": "A", "call": 0, "return": 100, "do": "write", "key": "x", "value": 100}
/// {"client": "B", "call": 25, "return": 75, "do": "read", "key": "x", "result": 100}
/// {"client": "C", "call": 30, "do": "read", "key": "x"}
/// {"client": "D", "call": 40, "return": 50, "do": "read", "key": "x", "failed": true}
/// {"client": "E", "call": 60, "return": 90, "do": "cas", "key": "x", "expected": 100, "value": 5, "result": "no"}
/// </code>
/// Times are integers in any unit, or ISO 8601. Names and values are strings, numbers, true, false, or null, and an
/// array of these represents a list that was read. 100 and "100" are the same value.
/// </remarks>
public static class HistoryJson
{
    private static readonly JsonWriterOptions WriterOptions =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Parses a history from JSON Lines.</summary>
    /// <param name="text">The lines.</param>
    /// <exception cref="FormatException">
    /// A line is malformed; the message gives line and column, both from 1, and what was expected.
    /// </exception>
    public static ImmutableArray<Operation<Request, string>> Read(string text) => Read(text, new HistoryTimes());

    internal static ImmutableArray<Operation<Request, string>> Read(string text, HistoryTimes times) =>
    [
        .. text.Split('\n').Index()
            .Where(line => !string.IsNullOrWhiteSpace(line.Item))
            .Select(line => HistoryJsonLine.Read(line.Item, line.Index + 1, times)),
    ];

    /// <summary>Formats a history as JSON Lines, one operation per line.</summary>
    /// <param name="history">The operations.</param>
    public static string Write(IEnumerable<Operation<Request, string>> history) =>
        string.Concat(history.Select(operation => $"{Line(operation)}\n"));

    private static string Line(Operation<Request, string> operation)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(buffer, WriterOptions))
        {
            json.WriteStartObject();
            json.WriteString("client", operation.Client);
            json.WriteNumber("call", operation.Call);
            if (operation.Return is { } end)
            {
                json.WriteNumber("return", end);
            }

            WriteRequest(json, operation.Input);
            if (operation.End == OperationEnd.Failed)
            {
                json.WriteBoolean("failed", value: true);
            }
            else if (operation.End == OperationEnd.Returned)
            {
                json.WriteString("result", operation.Result);
            }

            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(buffer.WrittenSpan);
    }

    private static void WriteRequest(Utf8JsonWriter json, Request request)
    {
        var (word, _, hasExpected, hasValue) = HistoryText.Verbs.First(known => known.Verb == request.Verb);
        json.WriteString("do", word);
        json.WriteString("key", request.Key);
        if (hasExpected)
        {
            json.WriteString("expected", request.Expected);
        }

        if (hasValue)
        {
            json.WriteString("value", request.Value);
        }
    }
}
