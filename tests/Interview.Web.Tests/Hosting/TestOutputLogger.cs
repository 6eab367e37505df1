using Microsoft.Extensions.Logging;

namespace Interview.Web.Tests.Hosting;

/// <summary>Writes the app's errors to the output of the test that caused them, which is shown if it fails.</summary>
internal sealed class TestOutputLogger : ILoggerProvider, ILogger
{
    public ILogger CreateLogger(string categoryName) => this;

    public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Warning;

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        var isFailure = logLevel >= LogLevel.Error || (IsEnabled(logLevel) && exception is not null);
        if (!isFailure)
        {
            return;
        }

        var entry = $"The server logged: {formatter(state, exception)}\n{exception}";
        if (!TryWriteToTest(entry))
        {
            Console.Error.WriteLine(entry);
        }
    }

    public void Dispose()
    {
        // There's nothing to release.
    }

    /// <summary>Returns false for a request over a socket, and for work that has outlived its test.</summary>
    private static bool TryWriteToTest(string entry)
    {
        try
        {
            var output = TestContext.Current.TestOutputHelper;
            output?.WriteLine(entry);
            return output is not null;
        }
        catch (InvalidOperationException)
        {
            return false;
        }
    }
}
