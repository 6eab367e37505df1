using System.Text.Json;

namespace Interview.Mocks.Ai;

/// <summary>Interprets an HTTP response from a chat completions API.</summary>
internal sealed class ChatResponse(int status, string body, TimeSpan? retryAfter)
{
    private const string ReasoningEndTag = "</think>";

    private static readonly TimeSpan DefaultRetryDelay = TimeSpan.FromSeconds(20);

    private static readonly JsonSerializerOptions Json =
        new() { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower };

    public bool IsSuccess => status is >= 200 and < 300;

    public bool IsInvalidRequest => status is 400 or 422;

    public bool IsContextExceeded =>
        IsInvalidRequest && Mentions("context length", "context_length", "context size", "context window");

    private bool IsRateLimited => status == 429 && !Mentions("insufficient_quota");

    public bool Mentions(params string[] terms) =>
        terms.Any(term => body.Contains(term, StringComparison.OrdinalIgnoreCase));

    public ChatResult ToResult()
    {
        if (!IsSuccess)
        {
            return new ChatResult
            {
                Error = $"The server returned status {status}. {ExplainStatus()}",
                RetryAfter = IsRateLimited ? retryAfter ?? DefaultRetryDelay : null,
            };
        }

        return ParseChoice() switch
        {
            null => ChatResult.Failure("The response isn't a chat completion. Check Interviewer:Endpoint."),
            { FinishReason: "length" } =>
                ChatResult.Failure("The reply was cut off. Use a larger context, or a model that reasons less."),
            var choice => new ChatResult { Text = StripReasoning(choice.Message?.Content ?? "") },
        };
    }

    private string ExplainStatus() => status switch
    {
        _ when IsContextExceeded => "The prompt doesn't fit. Raise the model's context length.",
        _ when IsRateLimited => "You've reached the provider's rate limit.",
        429 => "The account is out of credit.",
        401 or 403 => "Check Interviewer:Key.",
        404 when Mentions("model") => "It doesn't have this model. Check Interviewer:Model, or pull the model.",
        < 400 or 404 or 405 => "Check Interviewer:Endpoint, which usually ends in /v1.",
        < 500 => "Check Interviewer:Model and Interviewer:Key.",
        _ => "Check its log or status page.",
    };

    private Choice? ParseChoice()
    {
        try
        {
            return JsonSerializer.Deserialize<Completion>(body, Json)?.Choices?.FirstOrDefault();
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Some servers leave a model's reasoning in its reply, with or without the opening tag.</summary>
    private static string StripReasoning(string text)
    {
        var reply = text.Split(ReasoningEndTag)[^1];
        return reply.TrimStart().StartsWith("<think>", StringComparison.Ordinal) ? "" : reply;
    }

    private sealed record Completion(Choice?[]? Choices);

    private sealed record Choice(Message? Message, string? FinishReason);

    private sealed record Message(string? Content);
}
