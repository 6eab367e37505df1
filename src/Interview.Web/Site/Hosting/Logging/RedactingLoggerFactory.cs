namespace Interview.Web.Site.Hosting.Logging;

/// <summary>Keeps the keys of private links from every log provider, whichever code logs them.</summary>
/// <remarks>The framework logs URLs, too: for example, that of a navigation that the browser didn't confirm.</remarks>
internal sealed class RedactingLoggerFactory(LoggerFactory inner) : ILoggerFactory
{
    /// <inheritdoc/>
    public ILogger CreateLogger(string categoryName) => new RedactingLogger(inner.CreateLogger(categoryName));

    /// <inheritdoc/>
    public void AddProvider(ILoggerProvider provider) => inner.AddProvider(provider);

    /// <inheritdoc/>
    public void Dispose()
    {
        // The service provider disposes of the inner factory.
    }

    private sealed class RedactingLogger(ILogger inner) : ILogger
    {
        public bool IsEnabled(LogLevel logLevel) => inner.IsEnabled(logLevel);

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => inner.BeginScope(new RedactedState(state, state.ToString));

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter)
        {
            if (!inner.IsEnabled(logLevel))
            {
                return;
            }

            var redacted = new RedactedState(state, () => formatter(state, exception));
            var safeException = RedactedException.ReplaceIfNeeded(exception);
            inner.Log(logLevel, eventId, redacted, safeException, (entry, _) => entry.ToString());
        }
    }
}
