using Interview.Mocks.Ai;
using Interview.Mocks.Prompts;
using Interview.Mocks.Solo;
using Interview.Playback.Formatting;

namespace Interview.Web.Interviews.Ai;

/// <summary>Has the operator's model respond to a spoken answer. If it can't, the script goes on.</summary>
internal sealed partial class AiInterviewer(
    AiSettings? settings, AiRateLimiter limits, TimeProvider time, ILogger<AiInterviewer> log) : IDisposable
{
    private const string Malformed =
        "The model's reply wasn't in the requested format. If this keeps happening, use a more capable model.";

    private readonly ModelClient? _client = settings is null ? null : new ModelClient(settings);
    private int _pendingRequests;

    /// <summary>Null unless a model is configured.</summary>
    public string? ModelName => settings?.Model;

    /// <summary>How the latest request on this node went.</summary>
    public (string Summary, string? Problem) Status { get; private set; } = ("not asked yet", null);

    /// <summary>Returns null unless a model is connected, and its reply is usable.</summary>
    public async Task<ModelReplied?> Reply(FollowUpPrompt prompt, HttpContext visitor)
    {
        if (settings is null || !prompt.HasAnswer || !limits.Allow(visitor))
        {
            return null;
        }

        var start = time.GetTimestamp();
        var result = await WaitForReply(prompt.Build());
        var reply = result.Text is null ? null : prompt.Parse(settings.Model, result.Text);
        if (reply is not null)
        {
            Status = ($"answered in {Numbers.FormatCount(time.GetElapsedTime(start).TotalMilliseconds)} ms", null);
            return reply;
        }

        Status = (result.Error is null ? "replies are unusable" : "not answering", result.Error ?? Malformed);
        LogFailure(result.Error ?? Malformed);
        return null;
    }

    public void Dispose() => _client?.Dispose();

    private async Task<ChatResult> WaitForReply(ChatRequest request)
    {
        using var deadline = new CancellationTokenSource(settings!.Timeout, time);
        try
        {
            // Ollama aborts a load if the request that started it disconnects, so the first request in line outlives
            // its caller. Those behind it are canceled, so they don't pile up.
            var isFirst = Interlocked.Increment(ref _pendingRequests) == 1;
            return await Send(request, isFirst ? CancellationToken.None : deadline.Token).WaitAsync(deadline.Token);
        }
        catch (OperationCanceledException)
        {
            return ChatResult.TimedOut(settings.Timeout);
        }
    }

    private async Task<ChatResult> Send(ChatRequest request, CancellationToken cancel)
    {
        try
        {
            return await _client!.Complete(request, ModelClient.LoadTimeout, cancel);
        }
        finally
        {
            Interlocked.Decrement(ref _pendingRequests);
        }
    }

    [LoggerMessage(LogLevel.Warning, "A request to the AI model failed. {Error}")]
    private partial void LogFailure(string error);
}
