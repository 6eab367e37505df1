using Interview.Data.Startup;

namespace Interview.Data;

/// <summary>The database provider, connection, and backup settings.</summary>
/// <param name="Provider">The kind of database: configuration <c>Database:Provider</c>.</param>
/// <param name="ConnectionString">The connection string, from <c>ConnectionStrings:Interview</c>.</param>
public sealed record DatabaseOptions(DatabaseProvider Provider, string ConnectionString)
{
    /// <summary>The <see cref="BackupFolder"/> value that disables backups before upgrades.</summary>
    internal const string NoBackup = "None";

    /// <summary>
    /// The folder for backups before upgrades, from <c>Database:BackupFolder</c>. By default, SQLite is backed up next
    /// to its file, and PostgreSQL isn't backed up.
    /// </summary>
    public string? BackupFolder { get; init; }

    /// <summary>
    /// The base folder for a relative SQLite path. Defaults to the app's folder, so that the path doesn't depend on the
    /// working directory.
    /// </summary>
    public string Folder { get; init; } = AppContext.BaseDirectory;

    /// <summary>Returns the database's file path, or its name and server, without the password.</summary>
    /// <exception cref="DatabaseUnavailableException">The connection string cannot be read.</exception>
    public string DescribeLocation() => Provider == DatabaseProvider.Sqlite
        ? SqliteFile.Of(this).Path
        : PostgreSqlServer.Of(ConnectionString).ToString();

    /// <summary>Returns the maximum number of database connections per node, or 0 for SQLite.</summary>
    public int MaxConnections() =>
        Provider == DatabaseProvider.Sqlite ? 0 : PostgreSqlServer.Of(ConnectionString).MaxConnections;
}

/// <summary>The kinds of databases.</summary>
public enum DatabaseProvider
{
    /// <summary>A file beside the app; the default.</summary>
    Sqlite,

    /// <summary>A PostgreSQL server.</summary>
    PostgreSQL,
}
