using System.ClientModel;
using System.ClientModel.Primitives;
using System.Text.Json;
using Microsoft.Extensions.AI;
using OpenAI;

namespace Interview.Mocks.Ai;

/// <summary>Calls the configured model, and remembers which options its server rejects.</summary>
public sealed class ModelClient : IDisposable
{
    private const int MaxResponseBytes = 4 * 1024 * 1024;

    /// <summary>No context is this small, so a lower count is a placeholder or a cache hit.</summary>
    private const int MinPromptTokens = 250;

    private readonly AiSettings _settings;
    private readonly HttpClient _http;
    private readonly IChatClient _chat;
    private readonly RetryAfterGate _gate;
    private volatile RequestOptions _accepted;
    private volatile bool _omitsCachedTokens;

    public ModelClient(AiSettings settings, TimeProvider time)
    {
        _settings = settings;
        _gate = new RetryAfterGate(time);
        _accepted = new RequestOptions(settings.ReasoningEffort);
        _http = new HttpClient(new ProviderResponseHandler(MaxResponseBytes)) { Timeout = Timeout.InfiniteTimeSpan };
        var options = new OpenAIClientOptions
        {
            Endpoint = settings.Endpoint,
            Transport = new HttpClientPipelineTransport(_http),
            RetryPolicy = new ClientRetryPolicy(maxRetries: 0),
            NetworkTimeout = Timeout.InfiniteTimeSpan,
        };
        var client = new OpenAIClient(new ApiKeyCredential(settings.Key ?? "none"), options);
        _chat = client.GetChatClient(settings.Model).AsIChatClient();
    }

    /// <summary>The timeout for a request that may have to wait for the model to load.</summary>
    public static TimeSpan LoadTimeout { get; } = TimeSpan.FromSeconds(AiSettings.MaxTimeoutSeconds);

    /// <summary>Returns the reply or an error. It throws only if the caller cancels.</summary>
    public async Task<ChatResult> Complete(ChatRequest request, TimeSpan timeout, CancellationToken cancel)
    {
        if (request.IsTooLong)
        {
            return ChatResult.TooLong;
        }

        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        deadline.CancelAfter(timeout);
        try
        {
            return await _gate.Send(
                () => SendAndCheckTruncation(request, deadline.Token), _settings.Timeout, deadline.Token);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return ChatResult.TimedOut(timeout);
        }
        catch (ChatException exception)
        {
            return ChatResult.Failure(exception.Message);
        }
        catch (ClientResultException exception) when (exception.InnerException is HttpRequestException cause)
        {
            return ChatResult.Unreachable(_settings.Endpoint, cause);
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException or FormatException)
        {
            return ChatResult.Failure(ProviderResponseHandler.NotACompletion);
        }
    }

    public void Dispose()
    {
        _chat.Dispose();
        _http.Dispose();
    }

    /// <summary>Ollama truncates a prompt without an error, so the only sign is a low token count.</summary>
    private async Task<ChatResult> SendAndCheckTruncation(ChatRequest request, CancellationToken cancel)
    {
        var response = await Send(request, cancel);
        if (!_omitsCachedTokens && IsTruncated())
        {
            // Some servers don't count cached tokens. A unique first line bypasses the cache.
            var uncached = $"Request {Guid.NewGuid():N}\n{request.SystemMessage}";
            response = await Send(request with { SystemMessage = uncached }, cancel);
            if (IsTruncated())
            {
                return ChatResult.Failure("The server read only part of the prompt. Raise the model's context length.");
            }

            _omitsCachedTokens = true;
        }

        // Some servers leave a model's reasoning in its reply, with or without the opening tag.
        var reply = response.Text.Split("</think>")[^1];
        return new ChatResult { Text = reply.TrimStart().StartsWith("<think>", StringComparison.Ordinal) ? "" : reply };

        bool IsTruncated() => response.Usage?.InputTokenCount is >= MinPromptTokens and var tokens
            && tokens < request.CountWords();
    }

    /// <summary>Drops options until the server accepts. An error that names none may have another cause.</summary>
    private async Task<ChatResponse> Send(ChatRequest request, CancellationToken cancel)
    {
        ChatMessage[] messages = [new(ChatRole.System, request.SystemMessage), new(ChatRole.User, request.UserMessage)];
        var options = _accepted;
        var hasGuessed = false;
        while (true)
        {
            try
            {
                var response = await _chat.GetResponseAsync(messages, options.ToChatOptions(request), cancel);
                if (!hasGuessed)
                {
                    _accepted = options;
                }

                return response;
            }
            catch (ChatException rejection) when (options.FindFallback(rejection.Error) is { } fallback)
            {
                options = fallback.Options;
                hasGuessed |= fallback.IsGuess;
            }
        }
    }
}
