using System.Text.Json.Nodes;

namespace Interview.Mocks.Ai;

/// <summary>The request options that servers disagree on. The defaults are tried first.</summary>
internal sealed record ChatOptions
{
    private const string MaxTokens = "max_tokens";
    private const string NoReasoning = "none";

    /// <summary>Many models reason by default, which takes too long for a conversation.</summary>
    private string? ReasoningEffort { get; init; } = NoReasoning;

    /// <summary>The older name comes first: OpenAI rejects it, but Ollama silently ignores the newer one.</summary>
    private string? TokenLimitName { get; init; } = MaxTokens;

    private bool SupportsSchema { get; init; } = true;

    private bool SupportsJsonMode { get; init; } = true;

    public void AddTo(JsonObject body, ChatRequest request)
    {
        if (ReasoningEffort is not null)
        {
            body["reasoning_effort"] = ReasoningEffort;
        }

        if (TokenLimitName is not null)
        {
            body[TokenLimitName] = request.MaxTokens;
        }

        if (SupportsSchema && request.Schema is not null)
        {
            var schema = new JsonObject { ["name"] = "reply", ["schema"] = JsonNode.Parse(request.Schema) };
            body["response_format"] = new JsonObject { ["type"] = "json_schema", ["json_schema"] = schema };
        }
        else if (SupportsJsonMode)
        {
            body["response_format"] = new JsonObject { ["type"] = "json_object" };
        }
    }

    /// <summary>The options to try after a rejection, or null if there's nothing left to change.</summary>
    public ChatOptions? FindFallback(ChatRequest request, ChatResponse rejection)
    {
        (bool IsNamed, ChatOptions Options)[] steps =
        [
            (rejection.Mentions("response_format", "json_schema", "json_object"), DowngradeFormat(request)),
            (rejection.Mentions("reasoning", "think"), DowngradeReasoning()),
            (rejection.Mentions(MaxTokens, "max_completion_tokens"), DowngradeTokenLimit()),
        ];

        // Not every server names the option that it rejects. The token limit is the last to go.
        return steps.Where(step => step.Options != this && (step.IsNamed || !rejection.IsContextExceeded))
            .OrderByDescending(step => step.IsNamed)
            .Select(step => step.Options)
            .FirstOrDefault();
    }

    private ChatOptions DowngradeFormat(ChatRequest request) => SupportsSchema && request.Schema is not null
        ? this with { SupportsSchema = false }
        : this with { SupportsJsonMode = false };

    private ChatOptions DowngradeReasoning() =>
        this with { ReasoningEffort = ReasoningEffort == NoReasoning ? "low" : null };

    private ChatOptions DowngradeTokenLimit() =>
        this with { TokenLimitName = TokenLimitName == MaxTokens ? "max_completion_tokens" : null };
}
