namespace Interview.Web.Accounts.Providers;

/// <summary>Logs failed sign-ins with identity providers, and keeps the latest one for operators.</summary>
internal sealed partial class ProviderFailureLog(TimeProvider time, ILogger<ProviderFailureLog> log)
{
    /// <summary>The latest failure on this node, if any.</summary>
    public ProviderFailure? Latest { get; private set; }

    public void Record(string provider, string reason)
    {
        Latest = new ProviderFailure(provider, reason, time.GetUtcNow());
        ProviderSignInFailed(provider, reason);
    }

    /// <summary>Logs a callback that belongs to no sign-in. It mustn't hide a real failure from operators.</summary>
    [LoggerMessage(LogLevel.Warning, "A callback for {Provider} was ignored, because its state is missing or invalid.")]
    public partial void ProviderCallbackIgnored(string provider);

    [LoggerMessage(LogLevel.Warning, "Sign-in with {Provider} failed. {Reason}")]
    private partial void ProviderSignInFailed(string provider, string reason);
}
