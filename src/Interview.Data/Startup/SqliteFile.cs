using Interview.Data.Backups;
using Microsoft.Data.Sqlite;

namespace Interview.Data.Startup;

/// <summary>The path and connection string of a SQLite database.</summary>
/// <param name="Path">The file, or a name such as <c>:memory:</c>.</param>
internal sealed record SqliteFile(string Path, string ConnectionString)
{
    private const string InMemory = ":memory:";

    /// <summary>Doesn't create a missing file, and closes the file right after use.</summary>
    public string UnpooledConnectionString =>
        new SqliteConnectionStringBuilder(ConnectionString) { Mode = SqliteOpenMode.ReadWrite, Pooling = false }
            .ConnectionString;

    /// <summary>Creates a missing file and its folder, so that other users can never open them.</summary>
    /// <remarks>SQLite gives its -wal and -shm files the mode of the database.</remarks>
    public void CreatePrivately()
    {
        if (System.IO.Path.GetDirectoryName(Path) is not { Length: > 0 } folder)
        {
            return;
        }

        PrivateFile.CreateFolder(folder);
        var mayCreate = new SqliteConnectionStringBuilder(ConnectionString).Mode == SqliteOpenMode.ReadWriteCreate;
        try
        {
            if (mayCreate && !File.Exists(Path))
            {
                PrivateFile.CreateNew(Path).Dispose();
            }
        }
        catch (Exception reason) when (reason is IOException or UnauthorizedAccessException)
        {
            // Either another process has just created it, or opening it fails next, with a better explanation.
        }
    }

    /// <summary>Takes away other users' access to the database and its log.</summary>
    /// <exception cref="UnauthorizedAccessException">A file belongs to another user.</exception>
    public void RestrictAccess()
    {
        PrivateFile.Restrict(Path);
        PrivateFile.Restrict($"{Path}-wal");
        PrivateFile.Restrict($"{Path}-shm");
    }

    /// <summary>Parses the connection string, resolving a relative path against the configured folder.</summary>
    /// <exception cref="DatabaseUnavailableException">The connection string is invalid or has no file.</exception>
    public static SqliteFile Of(DatabaseOptions options)
    {
        try
        {
            var parts = new SqliteConnectionStringBuilder(options.ConnectionString) { ForeignKeys = true };
            if (parts.DataSource.Length == 0)
            {
                throw new FormatException("no data source");
            }

            if (parts.DataSource != InMemory)
            {
                parts.DataSource = System.IO.Path.GetFullPath(parts.DataSource, options.Folder);
            }

            return new SqliteFile(parts.DataSource, parts.ConnectionString);
        }
        catch (Exception reason) when (reason is ArgumentException or FormatException)
        {
            throw new DatabaseUnavailableException(
                "The connection string for SQLite cannot be read: it should look like 'Data Source=data/interview.db'.",
                reason);
        }
    }
}
