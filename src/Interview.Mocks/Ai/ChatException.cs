namespace Interview.Mocks.Ai;

/// <summary>A response without a usable reply. Its message never quotes the server.</summary>
internal sealed class ChatException(string message) : Exception(message)
{
    private static readonly TimeSpan DefaultRetryDelay = TimeSpan.FromSeconds(20);

    private readonly TimeSpan? _retryAfter;

    public ChatException(ChatError error, TimeSpan? retryAfter)
        : this(error.Message)
    {
        Error = error;
        _retryAfter = error.Cause == ChatErrorCause.RateLimited ? retryAfter ?? DefaultRetryDelay : null;
    }

    /// <summary>The server's own error, if it reported one.</summary>
    public ChatError? Error { get; }

    public ChatResult ToResult() => new() { Error = Message, RetryAfter = _retryAfter };
}
