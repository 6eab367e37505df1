using Interview.Mocks.Ai;
using Interview.Mocks.Prompts;

namespace Interview.Web.Interviews.Ai;

/// <summary>Calls the model and tracks its status. A failure returns null, and never breaks the interview.</summary>
internal sealed partial class AiClient(AiSettings? settings, TimeProvider time, ILogger<AiClient> log) : IDisposable
{
    private const int MaxQuoteLength = 400;

    private readonly ChatClient? _client = settings is null ? null : new ChatClient(settings);
    private readonly Lock _statusLock = new();
    private int _pendingRequests;
    private volatile bool _isDisposed;

    public static TimeSpan TurnTimeout { get; } = TimeSpan.FromSeconds(6);

    /// <summary>Whether a model is configured.</summary>
    public bool IsOn => _client is not null;

    public string? ModelName => settings?.Model;

    public AiStatus Status { get; private set; } = new();

    public Task<string?> RequestTurn(ChatRequest request, CancellationToken cancel) =>
        WaitForReply(SendTimedTurn, request, TurnTimeout, cancel);

    public Task<string?> RequestReview(ChatRequest request, CancellationToken cancel) =>
        WaitForReply(Send, request, settings?.Timeout ?? TurnTimeout, cancel);

    /// <summary>The first request includes the load time, so it takes a second one to measure the latency.</summary>
    public async Task WarmUp(ChatRequest request, CancellationToken cancel)
    {
        var reply = await SendTurn(request, cancel);
        if (reply is not null && Status.Latency is null)
        {
            await SendTimedTurn(request, cancel);
        }
    }

    public void RecordAcceptedTurn() => UpdateStatus(status => status with { RejectedTurns = 0 });

    public void RecordRejectedTurn() =>
        UpdateStatus(status => status with { RejectedTurns = status.RejectedTurns + 1 });

    public void Dispose()
    {
        _isDisposed = true;
        _client?.Dispose();
    }

    /// <summary>Sends a request, and waits long enough for the model to load.</summary>
    private async Task<string?> Send(ChatRequest request, CancellationToken cancel)
    {
        if (_client is null)
        {
            return null;
        }

        Interlocked.Increment(ref _pendingRequests);
        try
        {
            return Record(request, await _client.Complete(request, ChatClient.LoadTimeout, cancel));
        }
        finally
        {
            Interlocked.Decrement(ref _pendingRequests);
        }
    }

    private async Task<string?> SendTurn(ChatRequest request, CancellationToken cancel)
    {
        var reply = await Send(request, cancel);
        if (reply is not null)
        {
            UpdateStatus(status => status with { IsReplyMalformed = FollowUpPrompt.Parse(reply) is null });
        }

        return reply;
    }

    /// <summary>Sends a turn, and records its latency.</summary>
    private async Task<string?> SendTimedTurn(ChatRequest request, CancellationToken cancel)
    {
        var start = time.GetTimestamp();
        var reply = await SendTurn(request, cancel);
        if (reply is not null)
        {
            UpdateStatus(status => status with { Latency = time.GetElapsedTime(start) });
        }

        return reply;
    }

    private async Task<string?> WaitForReply(
        Func<ChatRequest, CancellationToken, Task<string?>> send,
        ChatRequest request,
        TimeSpan timeout,
        CancellationToken cancel)
    {
        using var deadline = new CancellationTokenSource(timeout, time);
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancel);
        try
        {
            // Ollama aborts a load if the request that started it disconnects, so the first request in line outlives
            // its caller. Those behind it are canceled, so they don't pile up.
            if (Volatile.Read(ref _pendingRequests) == 0)
            {
                return await send(request, CancellationToken.None).WaitAsync(waiting.Token);
            }

            return await send(request, waiting.Token);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return Record(request, ChatResult.TimedOut(timeout));
        }
    }

    private string? Record(ChatRequest request, ChatResult result)
    {
        if (!request.HasUserText && result.ServerMessage is { Length: > 0 } message)
        {
            result = result with { Error = $"{result.Error} The server says: \"{Redact(message)}\"" };
        }

        UpdateStatus(status => status.WithResult(result, request.CountWords()));
        if (result.Error is not null && !_isDisposed)
        {
            LogFailure(result.Error);
        }

        return result.Text;
    }

    private string Redact(string message)
    {
        if (settings?.Key is { } key)
        {
            message = message.Replace(key, "[key]", StringComparison.Ordinal);
        }

        var line = message.ReplaceLineEndings(" ");
        return line.Length > MaxQuoteLength ? $"{line[..MaxQuoteLength]}…" : line;
    }

    private void UpdateStatus(Func<AiStatus, AiStatus> update)
    {
        lock (_statusLock)
        {
            Status = update(Status);
        }
    }

    [LoggerMessage(LogLevel.Warning, "A request to the AI model failed. {Error}")]
    private partial void LogFailure(string error);
}
