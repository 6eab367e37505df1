using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Interview.Mocks.Conversation;
using Interview.Mocks.Whiteboards;

namespace Interview.Mocks.Prompts;

/// <summary>Formats the parts of a prompt, for a model or for the candidate's own assistant.</summary>
internal static partial class PromptText
{
    private const int MaxDocumentLength = 20_000;

    /// <summary>The quotation marks around a JSON string.</summary>
    private const int QuoteBytes = 2;

    /// <summary>Escaping is relaxed, because the output never goes into HTML.</summary>
    public static JsonSerializerOptions Json { get; } = new(JsonSerializerDefaults.Web)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <summary>A long word counts as several, so that limits hold for a text without spaces.</summary>
    [GeneratedRegex(@"\S{1,24}[\uDC00-\uDFFF]?", RegexOptions.None, 1000)]
    private static partial Regex Word { get; }

    /// <summary>Spaces, and characters that are invisible or that change the direction of what follows.</summary>
    [GeneratedRegex(@"[\s\p{Cc}\p{Cf}]+", RegexOptions.None, 1000)]
    private static partial Regex Blank { get; }

    /// <summary>Returns a model's text as words with single spaces, or single line breaks, between them.</summary>
    public static string Clean(string text, bool keepsLines = false) =>
        Blank.Replace(text, blank => keepsLines && blank.ValueSpan.Contains('\n') ? "\n" : " ").Trim();

    /// <summary>Counts the bytes that a value takes in a prompt's JSON, where some characters are escaped.</summary>
    public static int CountBytes<T>(T value) => JsonSerializer.SerializeToUtf8Bytes(value, Json).Length;

    /// <summary>Ends a text that takes more bytes in a prompt's JSON with an ellipsis.</summary>
    public static string Truncate(string text, int maxBytes)
    {
        if (CountBytes(text) <= maxBytes || text.Length == 0)
        {
            return text;
        }

        var bytes = CountBytes("…");
        var length = 0;
        foreach (var rune in text.EnumerateRunes())
        {
            bytes += CountBytes(rune.ToString()) - QuoteBytes;
            if (bytes > maxBytes)
            {
                break;
            }

            length += rune.Utf16SequenceLength;
        }

        return length == 0 ? "" : $"{text[..length].TrimEnd()}…";
    }

    /// <summary>Ends a text that has more words with an ellipsis.</summary>
    public static string Shorten(string text, int maxWords) =>
        Word.Matches(text).ElementAtOrDefault(maxWords) is { } next ? $"{text[..next.Index].TrimEnd()}…" : text;

    public static string JoinSections(params (string Title, IEnumerable<string> Lines)[] sections) => string.Join(
        "\n\n",
        sections.Select(section => $"## {section.Title}\n{string.Join('\n', section.Lines.DefaultIfEmpty("None."))}"));

    public static IEnumerable<string> DescribeDrawing(MockState state) =>
        state.Board.Area is null ? [] : ["```mermaid", .. MermaidWriter.Write(state.Board), "```"];

    public static IEnumerable<string> QuoteDocument(string text)
    {
        var kept = text.Length <= MaxDocumentLength ? text : $"{text[..MaxDocumentLength]} [The rest is left out.]";
        return kept.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => $"> {line}");
    }
}
