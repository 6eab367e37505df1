using System.Globalization;

namespace Interview.Mocks.Ai;

/// <summary>Finds the cause of a server's error, and explains it without quoting the server.</summary>
/// <remarks>
/// Providers use the same status for different causes, so their wording counts too. The terms are narrow, because an
/// error can echo the prompt, and an interview can be about rate limits or API keys.
/// </remarks>
/// <param name="status">The error's status, or null if it came in a successful response and has no code.</param>
/// <param name="body">The response's body.</param>
internal sealed class ChatError(int? status, string body)
{
    public const string ContentFilterAdvice = "The provider's content filter blocked the prompt or the reply.";

    public ChatErrorCause Cause => FindAccountCause() ?? FindNamedCause() ?? GetCauseByStatus();

    /// <summary>Whether the same prompt might succeed with other options.</summary>
    public bool IsInvalidRequest =>
        status is 400 or 422 && Cause is ChatErrorCause.Unknown or ChatErrorCause.ContextExceeded;

    public string Message => $"{Summary} {Advice}";

    private string Summary => status is { } code
        ? string.Create(CultureInfo.InvariantCulture, $"The server returned status {code}.")
        : "The server returned an error.";

    private string Advice => Cause switch
    {
        ChatErrorCause.OutOfCredit => "The account is out of credit. Check its balance and spending limit.",
        ChatErrorCause.PlanLimitTooSmall =>
            "Your plan's token limit is too small for this request, so waiting won't help. "
            + "Upgrade the plan, or use a model with a higher limit.",
        ChatErrorCause.RateLimited => "You've reached the provider's rate limit.",
        ChatErrorCause.InvalidKey => "Check Interviewer:Key.",
        ChatErrorCause.ContextExceeded => "The prompt doesn't fit. Raise the model's context length.",
        ChatErrorCause.ContentFiltered => ContentFilterAdvice,
        ChatErrorCause.UnsupportedRegion => "The provider isn't available in this region.",
        ChatErrorCause.UnknownModel => "It doesn't have this model. Check Interviewer:Model, or pull the model.",
        ChatErrorCause.WrongEndpoint => "Check Interviewer:Endpoint, which usually ends in /v1.",
        ChatErrorCause.AccessDenied => "It denied access. Check the key's permissions, and any firewall or proxy.",
        ChatErrorCause.RequestTooLarge => "The request is too large. Raise the size limit of the server or its proxy.",
        _ => "The app doesn't recognize the cause. Check the server's log or status page.",
    };

    private bool IsOutOfCredit => status == 402
        || Mentions("insufficient_quota", "billing_hard_limit", "credit balance is too low", "API usage limits");

    /// <summary>One request exceeds a whole minute's tokens. Groq reports that as 413, and OpenAI as 429.</summary>
    private bool IsPlanLimitTooSmall =>
        (IsTooLarge && Mentions("tokens per min")) || Mentions("tokens_limit_reached");

    private bool IsTooLarge => status == 413 || Mentions("request too large");

    private bool NamesKey => Mentions("invalid_api_key", "API_KEY_INVALID", "pass a valid API key", "API key provided");

    private bool NamesContext =>
        Mentions("context length", "context_length", "context size", "context window", "prompt is too long");

    private bool NamesContentFilter => Mentions("content_filter", "content_policy_violation", "requires moderation");

    private bool NamesRegion => Mentions("unsupported_country", "location is not supported");

    private bool NamesModel => Mentions(
        "model_not_found", "model_decommissioned", "invalid_model", "not a valid model", "DeploymentNotFound");

    private bool NamesRateLimit =>
        Mentions("rate_limit_exceeded", "rate_limit_error", "rate limit reached", "RESOURCE_EXHAUSTED");

    public bool Mentions(params string[] terms) =>
        terms.Any(term => body.Contains(term, StringComparison.OrdinalIgnoreCase));

    private ChatErrorCause? FindAccountCause()
    {
        if (IsOutOfCredit)
        {
            return ChatErrorCause.OutOfCredit;
        }

        if (IsPlanLimitTooSmall)
        {
            return ChatErrorCause.PlanLimitTooSmall;
        }

        if (status == 429)
        {
            return ChatErrorCause.RateLimited;
        }

        if (status == 401 || NamesKey)
        {
            return ChatErrorCause.InvalidKey;
        }

        return null;
    }

    private ChatErrorCause? FindNamedCause()
    {
        if (NamesContext)
        {
            return ChatErrorCause.ContextExceeded;
        }

        if (NamesContentFilter)
        {
            return ChatErrorCause.ContentFiltered;
        }

        if (NamesRegion)
        {
            return ChatErrorCause.UnsupportedRegion;
        }

        if (NamesModel)
        {
            return ChatErrorCause.UnknownModel;
        }

        if (status is not (400 or 422) && NamesRateLimit)
        {
            return ChatErrorCause.RateLimited;
        }

        return null;
    }

    private ChatErrorCause GetCauseByStatus() => status switch
    {
        404 when Mentions("model") => ChatErrorCause.UnknownModel,
        < 400 or 404 or 405 => ChatErrorCause.WrongEndpoint,

        // LM Studio answers an unknown path with status 200.
        null when Mentions("unexpected endpoint") => ChatErrorCause.WrongEndpoint,
        403 => ChatErrorCause.AccessDenied,
        413 => ChatErrorCause.RequestTooLarge,
        _ => ChatErrorCause.Unknown,
    };
}
