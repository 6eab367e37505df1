using Microsoft.Extensions.AI;
using OpenAI.Chat;
using ChatResponseFormat = Microsoft.Extensions.AI.ChatResponseFormat;

namespace Interview.Mocks.Ai;

/// <summary>The options that servers disagree on. The defaults are tried first.</summary>
internal sealed record RequestOptions(string? ReasoningEffort)
{
    private const string MaxTokens = "max_tokens";
    private const string MaxCompletionTokens = "max_completion_tokens";

    /// <summary>The older name comes first: OpenAI rejects it, but Ollama silently ignores the newer one.</summary>
    private string? TokenLimitName { get; init; } = MaxTokens;

    private bool SupportsJsonMode { get; init; } = true;

    public ChatOptions ToChatOptions(ChatRequest request) => new()
    {
        MaxOutputTokens = TokenLimitName == MaxCompletionTokens ? request.MaxTokens : null,
        ResponseFormat = SupportsJsonMode ? ChatResponseFormat.Json : null,
        RawRepresentationFactory = _ => CreateRawOptions(request),
    };

    /// <summary>The options to try after an error, and whether they're a guess. Null if none could help.</summary>
    public (RequestOptions Options, bool IsGuess)? FindFallback(ChatError? error)
    {
        if (error is not { IsInvalidRequest: true })
        {
            return null;
        }

        (bool IsNamed, RequestOptions Options)[] steps =
        [
            (error.Mentions("reasoning", "think"), DowngradeReasoning()),
            (error.Mentions("response_format", "json_object"), DowngradeFormat()),
            (error.Mentions(MaxTokens, MaxCompletionTokens), DowngradeTokenLimit()),
        ];

        // An error that echoes the request names every option, and one about the context applies to one prompt.
        var isAmbiguous = steps.Count(step => step.IsNamed) > 1 || error.IsContextExceeded;
        foreach (var (isNamed, options) in steps.OrderByDescending(step => step.IsNamed))
        {
            var removesTokenLimit = TokenLimitName is not null && options.TokenLimitName is null;
            if (options != this && (isNamed || !(error.IsContextExceeded || removesTokenLimit)))
            {
                return (options, IsGuess: !isNamed || isAmbiguous);
            }
        }

        return null;
    }

    private ChatCompletionOptions CreateRawOptions(ChatRequest request)
    {
        var options = new ChatCompletionOptions();
        if (ReasoningEffort is not null)
        {
            options.ReasoningEffortLevel = new ChatReasoningEffortLevel(ReasoningEffort);
        }

        if (TokenLimitName == MaxTokens)
        {
            options.Patch.Set("$.max_tokens"u8, request.MaxTokens);
        }

        return options;
    }

    private RequestOptions DowngradeFormat() => this with { SupportsJsonMode = false };

    private RequestOptions DowngradeReasoning() =>
        this with { ReasoningEffort = ReasoningEffort == AiSettings.NoReasoning ? "low" : null };

    private RequestOptions DowngradeTokenLimit() =>
        this with { TokenLimitName = TokenLimitName == MaxTokens ? MaxCompletionTokens : null };
}
