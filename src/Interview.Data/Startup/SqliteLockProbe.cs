using Microsoft.Data.Sqlite;

namespace Interview.Data.Startup;

/// <summary>Detects whether a process has a SQLite database open.</summary>
internal static class SqliteLockProbe
{
    // https://sqlite.org/rescode.html
    private const int Busy = 5;
    private const int Locked = 6;

    /// <summary>
    /// Determines whether the database is open elsewhere. It can miss a running app that has never written and hasn't
    /// read for minutes.
    /// </summary>
    /// <remarks>Leaving WAL mode requires exclusive access. The app turns WAL back on at startup.</remarks>
    public static bool IsInUse(SqliteFile file)
    {
        var settings = new SqliteConnectionStringBuilder(file.ConnectionString)
        {
            Mode = SqliteOpenMode.ReadWrite,
            Pooling = false,
            DefaultTimeout = 1,
        };
        try
        {
            using var connection = new SqliteConnection(settings.ConnectionString);
            connection.Open();
            using var command = connection.CreateCommand();
            command.CommandText = "PRAGMA journal_mode = DELETE";
            command.ExecuteNonQuery();
            return false;
        }
        catch (SqliteException reason)
        {
            // A missing or corrupt file isn't in use.
            return reason.SqliteErrorCode is Busy or Locked;
        }
    }
}
