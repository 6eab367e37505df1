using Interview.Mocks.Ai;

namespace Interview.Web.Interviews.Ai;

/// <summary>Calls the model and tracks its status. A failure returns null, and never breaks the interview.</summary>
internal sealed partial class AiClient(AiSettings? settings, TimeProvider time, ILogger<AiClient> log) : IDisposable
{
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
        WaitForReply(token => Measure(request, token), TurnTimeout, cancel);

    public Task<string?> RequestReview(ChatRequest request, CancellationToken cancel) =>
        WaitForReply(token => Send(request, token), settings?.Timeout ?? TurnTimeout, cancel);

    /// <summary>Sends a request, and waits long enough for the model to load.</summary>
    public async Task<string?> Send(ChatRequest request, CancellationToken cancel)
    {
        if (_client is null)
        {
            return null;
        }

        Interlocked.Increment(ref _pendingRequests);
        try
        {
            return Record(await _client.Complete(request, ChatClient.LoadTimeout, cancel));
        }
        finally
        {
            Interlocked.Decrement(ref _pendingRequests);
        }
    }

    /// <summary>Sends a request, and records its latency.</summary>
    public async Task<string?> Measure(ChatRequest request, CancellationToken cancel)
    {
        var start = time.GetTimestamp();
        var reply = await Send(request, cancel);
        if (reply is not null)
        {
            lock (_statusLock)
            {
                Status = Status with { Latency = time.GetElapsedTime(start) };
            }
        }

        return reply;
    }

    public void Dispose()
    {
        _isDisposed = true;
        _client?.Dispose();
    }

    private async Task<string?> WaitForReply(
        Func<CancellationToken, Task<string?>> send, TimeSpan timeout, CancellationToken cancel)
    {
        using var deadline = new CancellationTokenSource(timeout, time);
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancel);
        try
        {
            // Ollama aborts a load if the request that started it disconnects, so the first request in line outlives
            // its caller. Those behind it are canceled, so they don't pile up.
            return Volatile.Read(ref _pendingRequests) == 0
                ? await send(CancellationToken.None).WaitAsync(waiting.Token)
                : await send(waiting.Token);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return Record(ChatResult.TimedOut(timeout));
        }
    }

    private string? Record(ChatResult result)
    {
        lock (_statusLock)
        {
            Status = Status with { Error = result.Error };
        }

        if (result.Error is not null && !_isDisposed)
        {
            LogFailure(result.Error);
        }

        return result.Text;
    }

    [LoggerMessage(LogLevel.Warning, "A request to the AI model failed. {Error}")]
    private partial void LogFailure(string error);
}
