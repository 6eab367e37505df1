using Interview.Data.Model;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Startup;

/// <inheritdoc/>
internal sealed class SqliteInitializer(
    IDbContextFactory<InterviewDb> contexts,
    DatabaseUpgrade upgrade,
    DatabaseOrigin origin,
    SqliteFile file) : DatabaseInitializer(contexts, upgrade, origin)
{
    // https://sqlite.org/rescode.html
    private const int Busy = 5;
    private const int Locked = 6;
    private const int ReadOnly = 8;
    private const int Corrupt = 11;
    private const int Full = 13;
    private const int CannotOpen = 14;
    private const int NotADatabase = 26;

    /// <inheritdoc/>
    public override string ToString() => $"'{file.Path}'";

    /// <inheritdoc/>
    protected override async Task Open(InterviewDb db, CancellationToken cancel)
    {
        if (Path.GetDirectoryName(file.Path) is { Length: > 0 } folder)
        {
            Directory.CreateDirectory(folder);
        }

        await db.Database.OpenConnectionAsync(cancel);
        await db.Database.ExecuteSqlRawAsync("PRAGMA journal_mode = WAL", cancel);

        // EF Core stores its migration lock in this table and waits for its release, but a killed process leaves it
        // behind. Only one app owns the file, so any lock found now is stale.
        await db.Database.ExecuteSqlRawAsync("DROP TABLE IF EXISTS \"__EFMigrationsLock\"", cancel);
    }

    /// <inheritdoc/>
    protected override string Explain(Exception reason) => (reason as SqliteException)?.SqliteErrorCode switch
    {
        Busy or Locked => $"The database file {this} is locked by another program: stop it and start again. "
            + "If there is none, move the file to a local disk: SQLite doesn't work on a network file system.",
        ReadOnly or CannotOpen => $"The database file {this} cannot be opened for writing: "
            + "check the path, and that this app can write to the folder and to the file.",
        Corrupt => $"The database file {this} is damaged: restore a backup.",
        Full => $"The disk with the database file {this} is full: free up space and start again.",
        NotADatabase => $"The file {this} isn't a SQLite database: check the path in the connection string.",
        null => $"The folder of the database file {this} cannot be used: {reason.Message}",
        _ => $"The database file {this} cannot be used: {reason.Message}",
    };
}
