using Microsoft.Data.Sqlite;
using Npgsql;
using static SQLitePCL.raw;

namespace Interview.Data.Outages;

/// <summary>Whether this node can use its database server. While it can't, every query fails immediately.</summary>
public sealed class DatabaseStatus(TimeProvider time)
{
    /// <summary>Queries that an outage left hanging can time out this long after it has ended.</summary>
    private static readonly TimeSpan LateTimeoutWindow = TimeSpan.FromMinutes(1);

    private volatile Outage? _latest;

    /// <summary>Why the database is unusable, or null while it's up.</summary>
    public string? Failure => _latest is { EndedAt: null } outage ? outage.Reason : null;

    /// <summary>Whether the database is known to be down, hanging, or read-only.</summary>
    public bool IsDown => Failure is not null;

    /// <summary>Whether an outage could explain a timeout that happens now.</summary>
    public bool WasRecentlyDown => IsDown || time.GetNow() - _latest?.EndedAt < LateTimeoutWindow;

    /// <summary>The current or most recent outage, if any.</summary>
    internal Outage? LatestOutage => _latest;

    /// <summary>
    /// Determines whether an error means that the database is up, but had no capacity for the request.
    /// </summary>
    public bool IsOverload(Exception? error) => error switch
    {
        null or OperationCanceledException => false,
        NpgsqlException { InnerException: TimeoutException }
            or PostgresException { SqlState: PostgresErrorCodes.TooManyConnections }
            or PostgresException { SqlState: PostgresErrorCodes.LockNotAvailable or PostgresErrorCodes.QueryCanceled }
            or SqliteException { SqliteErrorCode: SQLITE_BUSY } => !WasRecentlyDown,
        _ => IsOverload(error.InnerException),
    };

    internal void MarkDown(string reason)
    {
        if (_latest is { EndedAt: null } current)
        {
            _latest = current with { Reason = reason };
        }
        else
        {
            _latest = new Outage(reason, time.GetNow(), EndedAt: null);
        }
    }

    internal void MarkUp()
    {
        if (_latest is { EndedAt: null } current)
        {
            _latest = current with { EndedAt = time.GetNow() };
        }
    }
}
