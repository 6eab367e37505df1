using System.Text.Json;

namespace Interview.Mocks.Prompts;

/// <summary>A model's decision for one interviewer turn.</summary>
/// <param name="Do">The action: say, ask, acknowledge, or wait.</param>
/// <param name="Text">The words; empty for facts, and for waiting.</param>
/// <param name="Used">The ids that it relied on.</param>
internal sealed record TurnDecision(string Do, string Text, string[] Used)
{
    public const string Say = "say";
    public const string Ask = "ask";
    public const string Acknowledge = "acknowledge";
    public const string Wait = "wait";

    /// <summary>
    /// Parses JSON that may be in a code fence or surrounded by text. Returns null if it isn't a decision.
    /// </summary>
    public static TurnDecision? Parse(string answer)
    {
        var json = ReadJson(answer);
        if (json is null)
        {
            return null;
        }

        var move = json.Do?.Trim().ToLowerInvariant();
        if (move is not (Say or Ask or Acknowledge or Wait))
        {
            return null;
        }

        var used = json.Used ?? [];
        return new TurnDecision(move, Normalize(json.Text ?? ""), [.. used.Select(id => id ?? "")]);
    }

    private static DecisionJson? ReadJson(string answer)
    {
        var start = answer.IndexOf('{', StringComparison.Ordinal);
        var end = answer.LastIndexOf('}') + 1;
        if (start < 0 || end <= start)
        {
            return null;
        }

        try
        {
            return JsonSerializer.Deserialize<DecisionJson>(answer[start..end], JsonSerializerOptions.Web);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static string Normalize(string text) =>
        string.Join(' ', text.Replace('’', '\'').Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    private sealed record DecisionJson(string? Do, string? Text, string?[]? Used);
}
