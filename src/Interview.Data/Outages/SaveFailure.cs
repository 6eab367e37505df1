using Microsoft.Data.Sqlite;
using Npgsql;
using static SQLitePCL.raw;

namespace Interview.Data.Outages;

/// <summary>Why a node can't save answers.</summary>
/// <param name="Cause">The kind of error, which is safe to show to anyone.</param>
/// <param name="Message">The database's own message. It can name hosts and files, so it's only for operators.</param>
public sealed record SaveFailure(SaveFailureCause Cause, string Message)
{
    /// <summary>The failure of a save that has neither succeeded nor failed.</summary>
    internal static SaveFailure NoResponse { get; } =
        new(SaveFailureCause.Overload, "A save has been waiting for over ten seconds.");

    /// <summary>Determines whether an error means that the database's disk is full.</summary>
    public static bool IsFullDisk(Exception? error) => error?.GetBaseException()
        is PostgresException { SqlState: PostgresErrorCodes.DiskFull }
        or SqliteException { SqliteErrorCode: SQLITE_FULL };

    /// <summary>Classifies a database error.</summary>
    public static SaveFailure Of(Exception error, DatabaseStatus database)
    {
        var message = error.GetBaseException().Message;
        if (IsFullDisk(error))
        {
            return new SaveFailure(SaveFailureCause.FullDisk, message);
        }

        var cause = database.IsOverload(error) ? SaveFailureCause.Overload : SaveFailureCause.Unavailable;
        return new SaveFailure(cause, message);
    }
}
