using System.Collections.Concurrent;
using Interview.Mocks.Ai;
using Interview.Playback.Formatting;

namespace Interview.Web.Interviews.Ai;

/// <summary>Asks one model, and keeps track of how that goes.</summary>
/// <param name="limits">Null for a learner's own model, which the operator doesn't pay for.</param>
internal sealed partial class AiInterviewer(
    AiSettings settings, AiRateLimiter? limits, TimeProvider time, ILogger<AiInterviewer> log) : IDisposable
{
    private const string Malformed =
        "The model's reply wasn't in the requested format. If this keeps happening, use a more capable model.";

    private const string OverLimit = "This site's hourly limit for AI replies is used up.";

    private readonly ModelClient _client = new(settings, time);
    private readonly ConcurrentDictionary<object, Lazy<Task<ChatResult>>> _running = new();
    private int _pendingRequests;

    public string ModelName => settings.Model;

    /// <summary>How the latest request on this node went.</summary>
    public (string Summary, string? Problem) Status { get; private set; } = ("not asked yet", null);

    /// <summary>Returns the model's reply, or why there is none.</summary>
    /// <param name="parse">Returns null for a reply that can't be used.</param>
    /// <param name="key">Identifies the answer. Screens that ask about it at the same time share one request.</param>
    public async Task<ModelOutcome<T>> Ask<T>(
        ChatRequest request, Func<string, T?> parse, HttpContext visitor, object? key = null)
        where T : class
    {
        // This isn't the model's failure, and it doesn't count against the visitor's limit.
        if (request.IsTooLong)
        {
            return new(Reply: null, ChatResult.TooLong.Error, ChatResult.TooLong.Error);
        }

        key ??= new object();
        if (!_running.ContainsKey(key) && limits?.Allow(visitor) == false)
        {
            return new(Reply: null, OverLimit, OverLimit);
        }

        var start = time.GetTimestamp();
        var running = _running.GetOrAdd(key, new Lazy<Task<ChatResult>>(() => WaitForReply(request)));
        var result = await running.Value;
        _running.TryRemove(KeyValuePair.Create(key, running));
        if (result.Text is not null && parse(result.Text) is { } reply)
        {
            Status = ($"answered in {Numbers.FormatCount(time.GetElapsedTime(start).TotalMilliseconds)} ms", null);
            return new(reply, Problem: null, Detail: null);
        }

        var detail = result.Error ?? Malformed;
        Status = (result.Error is null ? "replies are unusable" : "not answering", detail);
        LogFailure(detail);
        return new(Reply: null, DescribeForVisitors(result), detail);
    }

    public void Dispose() => _client.Dispose();

    private string DescribeForVisitors(ChatResult result)
    {
        if (result.Error is null)
        {
            return "The model's reply couldn't be read.";
        }

        return result == ChatResult.TimedOut(settings.Timeout) ? result.Error : "The model's server is busy or down.";
    }

    private async Task<ChatResult> WaitForReply(ChatRequest request)
    {
        using var deadline = new CancellationTokenSource(settings.Timeout, time);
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
            return await _client.Complete(request, ModelClient.LoadTimeout, cancel);
        }
        finally
        {
            Interlocked.Decrement(ref _pendingRequests);
        }
    }

    [LoggerMessage(LogLevel.Warning, "A request to the AI model failed. {Error}")]
    private partial void LogFailure(string error);
}

/// <summary>A model's reply, or else why there is none.</summary>
/// <param name="Problem">The cause, for any visitor.</param>
/// <param name="Detail">The cause, for the model's owner. It can name the server, or an unpaid bill.</param>
internal sealed record ModelOutcome<T>(T? Reply, string? Problem, string? Detail)
    where T : class;
