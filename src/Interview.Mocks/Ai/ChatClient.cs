using System.Net.Http.Headers;
using System.Text;
using System.Text.Json.Nodes;

namespace Interview.Mocks.Ai;

/// <summary>Calls an OpenAI-compatible chat completions API, and remembers which options it accepts.</summary>
internal sealed class ChatClient(AiSettings settings) : IDisposable
{
    private const int MaxResponseBytes = 4 * 1024 * 1024;

    private readonly HttpClient _http = new(
        new SocketsHttpHandler { AllowAutoRedirect = false, PooledConnectionLifetime = TimeSpan.FromMinutes(5) })
    {
        MaxResponseContentBufferSize = MaxResponseBytes,
        Timeout = Timeout.InfiniteTimeSpan,
    };

    private volatile ChatOptions _acceptedOptions = new(settings.ReasoningEffort);
    private volatile ChatOptions? _candidateOptions;
    private volatile bool _omitsCachedTokens;

    /// <summary>The timeout for a request that may have to wait for the model to load.</summary>
    public static TimeSpan LoadTimeout { get; } = TimeSpan.FromSeconds(AiSettings.MaxTimeoutSeconds);

    /// <summary>Returns the reply or an error. It throws only if the caller cancels.</summary>
    public async Task<ChatResult> Complete(ChatRequest request, TimeSpan timeout, CancellationToken cancel)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        deadline.CancelAfter(timeout);
        try
        {
            return await SendAndCheckTruncation(request, deadline.Token);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return ChatResult.TimedOut(timeout);
        }
        catch (HttpRequestException exception)
        {
            return ChatResult.Failure(
                $"The request to {settings.Endpoint.Authority} failed ({exception.HttpRequestError}). "
                + "Check Interviewer:Endpoint, and that the server is running.");
        }
    }

    public void Dispose() => _http.Dispose();

    /// <summary>Ollama truncates a prompt without an error, so the only sign is a low token count.</summary>
    private async Task<ChatResult> SendAndCheckTruncation(ChatRequest request, CancellationToken cancel)
    {
        var words = request.CountWords();
        var response = await Negotiate(request, cancel);
        if (_omitsCachedTokens || !response.HasFewerPromptTokensThan(words))
        {
            return response.ToResult();
        }

        // Some servers don't count cached tokens. A unique first line bypasses the cache.
        var uncached = request with { SystemMessage = $"Request {Guid.NewGuid():N}\n{request.SystemMessage}" };
        response = await Negotiate(uncached, cancel);
        if (response.HasFewerPromptTokensThan(words))
        {
            return new ChatResult
            {
                Error = "The server read only part of the prompt. Raise the model's context length.",
                IsContextExceeded = true,
            };
        }

        _omitsCachedTokens = response.IsSuccess;
        return response.ToResult();
    }

    private async Task<ChatResponse> Negotiate(ChatRequest request, CancellationToken cancel)
    {
        var accepted = _acceptedOptions;
        var negotiation = new ChatNegotiation(request, accepted, _candidateOptions);
        var response = await Post(request, negotiation.Options, cancel);
        while (negotiation.TryFallback(response.Error))
        {
            response = await Post(request, negotiation.Options, cancel);
        }

        // The error may have been unrelated, so a guess is kept only if the next request needs it too.
        _candidateOptions = response.IsSuccess && negotiation.HasGuessed ? negotiation.NeededOptions : null;
        var isConfirmed = response.IsSuccess && !negotiation.HasGuessed;
        if (isConfirmed && negotiation.Options != accepted)
        {
            _acceptedOptions = negotiation.Options;
        }

        return response;
    }

    private async Task<ChatResponse> Post(ChatRequest request, ChatOptions options, CancellationToken cancel)
    {
        var body = new JsonObject
        {
            ["model"] = settings.Model,
            ["messages"] = new JsonArray(
                new JsonObject { ["role"] = "system", ["content"] = request.SystemMessage },
                new JsonObject { ["role"] = "user", ["content"] = request.UserMessage }),
        };
        options.AddTo(body, request);

        var url = new UriBuilder(settings.Endpoint);
        url.Path = $"{url.Path.TrimEnd('/')}/chat/completions";
        using var message = new HttpRequestMessage(HttpMethod.Post, url.Uri);
        message.Content = new StringContent(body.ToJsonString(), new MediaTypeHeaderValue("application/json"));
        message.Headers.Authorization = new AuthenticationHeaderValue("Bearer", settings.Key ?? "none");
        message.Headers.UserAgent.ParseAdd("Interview");

        using var response = await _http.SendAsync(message, cancel);
        var text = Encoding.UTF8.GetString(await response.Content.ReadAsByteArrayAsync(cancel));
        return new ChatResponse((int)response.StatusCode, text, response.Headers.RetryAfter?.Delta);
    }
}
