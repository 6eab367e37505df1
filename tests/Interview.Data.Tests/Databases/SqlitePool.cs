using Microsoft.Data.Sqlite;

namespace Interview.Data.Tests.Databases;

internal static class SqlitePool
{
    /// <summary>Closes the pooled connections to one file, as the end of a process would.</summary>
    /// <remarks>Clearing all pools can close a connection that a parallel test is opening.</remarks>
    public static void Clear(string file)
    {
        // Each connection string has its own pool, and the app adds foreign keys to the one that it's given.
        foreach (var foreignKeys in new bool?[] { null, true })
        {
            var settings = new SqliteConnectionStringBuilder { DataSource = file, ForeignKeys = foreignKeys };
            using var connection = new SqliteConnection(settings.ConnectionString);
            SqliteConnection.ClearPool(connection);
        }
    }
}
