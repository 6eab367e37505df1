namespace Interview.Mocks.Ai;

/// <summary>A model's reply, or the reason why there is none.</summary>
public sealed record ChatResult
{
    /// <summary>The reply without its reasoning, or null if the request failed.</summary>
    public string? Text { get; init; }

    /// <summary>
    /// The error message, if any. It's safe to log, because it never quotes the server, which can echo the key or
    /// prompt.
    /// </summary>
    public string? Error { get; init; }

    /// <summary>The result of a prompt that's over <see cref="ChatRequest.MaxBytes"/>.</summary>
    public static ChatResult TooLong { get; } = Failure("This is too long for the model.");

    internal static ChatResult Failure(string error) => new() { Error = error };

    internal static ChatResult Unreachable(Uri endpoint, HttpRequestException cause) => Failure(
        $"The request to {endpoint.Authority} failed ({cause.HttpRequestError}). "
        + "Check the API's address, and that the server is running.");

    public static ChatResult TimedOut(TimeSpan timeout) =>
        Failure($"The model didn't answer within {(int)timeout.TotalSeconds} s.");
}
