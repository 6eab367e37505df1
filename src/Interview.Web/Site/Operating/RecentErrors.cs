using Interview.Data;
using Interview.Data.Outages;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.Extensions.Logging.Abstractions;

namespace Interview.Web.Site.Operating;

/// <summary>Counts logged errors by route template, because a URL may contain a secret key.</summary>
internal sealed class RecentErrors(TimeProvider time, IHttpContextAccessor requests, DatabaseStatus database)
    : ILoggerProvider, ILogger
{
    /// <summary>The label used instead of a route for errors caused by a database outage.</summary>
    public const string Outage = "database outages";

    /// <summary>The label used instead of a route for errors caused by database overload.</summary>
    public const string Overload = "overload";

    /// <summary>The label used instead of a route for errors caused by the database's disk being full.</summary>
    public const string FullDisk = "full disk";

    /// <summary>The most recent errors to keep. A higher count would only show that something is very wrong.</summary>
    private const int MaxErrors = 10_000;

    private const string Background = "background work";

    private static readonly TimeSpan Window = TimeSpan.FromHours(1);

    private readonly Lock _lock = new();
    private readonly Queue<(long At, string Page)> _latest = new();
    private readonly Dictionary<string, long> _totals = new(StringComparer.Ordinal) { [Background] = 0 };

    /// <summary>The errors per page in the last hour.</summary>
    public IReadOnlyDictionary<string, int> CountRecentByPage()
    {
        lock (_lock)
        {
            while (_latest.TryPeek(out var oldest) && time.GetElapsedTime(oldest.At) > Window)
            {
                _latest.Dequeue();
            }

            return _latest.CountBy(error => error.Page, StringComparer.Ordinal).ToDictionary(StringComparer.Ordinal);
        }
    }

    /// <summary>The errors per page since this process started.</summary>
    public IReadOnlyDictionary<string, long> CountSinceStart()
    {
        lock (_lock)
        {
            return _totals.ToDictionary(StringComparer.Ordinal);
        }
    }

    /// <inheritdoc/>
    /// <remarks>A failed health check isn't a failed page, and repeats with every probe.</remarks>
    public ILogger CreateLogger(string categoryName) =>
        categoryName.Contains(".HealthChecks.", StringComparison.Ordinal) ? NullLogger.Instance : this;

    /// <inheritdoc/>
    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    /// <inheritdoc/>
    public bool IsEnabled(LogLevel logLevel) => logLevel is LogLevel.Error or LogLevel.Critical;

    /// <inheritdoc/>
    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        if (IsEnabled(logLevel))
        {
            Add(exception);
        }
    }

    /// <summary>Counts an error, whether or not it's logged.</summary>
    public void Add(Exception? exception)
    {
        var page = Classify(exception);
        lock (_lock)
        {
            if (_latest.Count == MaxErrors)
            {
                _latest.Dequeue();
            }

            _latest.Enqueue((time.GetTimestamp(), page));
            _totals[page] = _totals.GetValueOrDefault(page) + 1;
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        // There's nothing to release.
    }

    private string Classify(Exception? exception)
    {
        if (SaveFailure.IsFullDisk(exception))
        {
            return FullDisk;
        }

        if (database.IsOverload(exception))
        {
            return Overload;
        }

        return DatabaseUnavailableException.IsOutage(exception) ? Outage : GetCurrentRoute();
    }

    private string GetCurrentRoute()
    {
        try
        {
            if (requests.HttpContext is not { } context)
            {
                return Background;
            }

            // By the time that a failure is logged, its request has gone on to the error page.
            var endpoint = context.Features.Get<IExceptionHandlerFeature>()?.Endpoint ?? context.GetEndpoint();
            var route = (endpoint as RouteEndpoint)?.RoutePattern.RawText?.TrimStart('/');
            if (route is null)
            {
                return "other requests";
            }

            return route.StartsWith("_blazor", StringComparison.Ordinal) ? "live pages" : $"/{route}";
        }
        catch (ObjectDisposedException)
        {
            // The work has outlived its request.
            return Background;
        }
    }
}
