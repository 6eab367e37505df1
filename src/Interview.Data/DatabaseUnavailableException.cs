using System.Data.Common;
using Interview.Data.Startup;
using Microsoft.Data.Sqlite;
using Npgsql;
using static SQLitePCL.raw;

namespace Interview.Data;

/// <summary>The database can't be used; the message is one line for an operator, without passwords.</summary>
public sealed class DatabaseUnavailableException(string message, Exception inner) : Exception(message, inner)
{
    /// <summary>Creates an exception that has no underlying cause.</summary>
    internal DatabaseUnavailableException(string message)
        : this(message, new InvalidOperationException(message))
    {
    }

    /// <summary>
    /// Determines whether an exception came from the database, which may be unreachable, busy, or full.
    /// </summary>
    public static bool IsCauseOf(Exception reason) =>
        reason is DatabaseUnavailableException || DatabaseInitializer.FindStorageError(reason) is DbException;

    /// <summary>
    /// Determines whether the database is unreachable, read-only, busy, or full, so that a retry may succeed.
    /// </summary>
    public static bool IsOutage(Exception? reason) => reason switch
    {
        null or OperationCanceledException => false,
        DbException { IsTransient: true } => true,
        PostgresException { SqlState: PostgresErrorCodes.ReadOnlySqlTransaction } => true,
        PostgresException { SqlState: PostgresErrorCodes.QueryCanceled } => true, // the server's statement_timeout
        SqliteException { SqliteErrorCode: SQLITE_BUSY or SQLITE_IOERR or SQLITE_FULL or SQLITE_CANTOPEN } => true,
        _ => IsOutage(reason.InnerException),
    };
}
