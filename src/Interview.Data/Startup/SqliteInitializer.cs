using Interview.Data.Backups;
using Interview.Data.Deletions;
using Interview.Data.Model;
using Interview.Data.Upgrades;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Startup;

/// <inheritdoc/>
internal sealed partial class SqliteInitializer(
    IDbContextFactory<InterviewDb> contexts,
    DatabaseUpgrade upgrade,
    DatabaseOrigin origin,
    UpgradeRunner steps,
    SqliteFile file,
    ILogger<SqliteInitializer> log) : DatabaseInitializer(contexts, upgrade, origin, steps)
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
        SqliteSwap.UndoUnfinished(file.Path);
        file.CreatePrivately();
        RestrictAccess();
        await db.Database.OpenConnectionAsync(cancel);
        await db.Database.ExecuteSqlRawAsync("PRAGMA journal_mode = WAL", cancel);

        // EF Core stores its migration lock in this table and waits for its release, but a killed process leaves it
        // behind. Only one app owns the file, so any lock found now is stale.
        await db.Database.ExecuteSqlRawAsync("DROP TABLE IF EXISTS \"__EFMigrationsLock\"", cancel);
    }

    /// <inheritdoc/>
    /// <remarks>
    /// Releases up to 1.1.0 left deleted rows in the file, and <c>secure_delete</c> can miss a copy that SQLite made
    /// while it balanced pages. So the file is rewritten once, and again after people were deleted. Its
    /// <c>user_version</c> is one more than the number of those deletions at the last rewrite.
    /// </remarks>
    protected override async Task EraseDeletedData(InterviewDb db, CancellationToken cancel)
    {
        List<DeletionKind> kinds =
            [DeletionKind.User, DeletionKind.Team, DeletionKind.Candidate, DeletionKind.CandidateIdentity];
        var version = 1 + await db.Deletions.CountAsync(row => kinds.Contains(row.Kind), cancel);
        var stored = await db.Database.SqlQueryRaw<int>("PRAGMA user_version").ToListAsync(cancel);
        if (stored[0] == version)
        {
            return;
        }

        try
        {
            var rewrite = FormattableString.Invariant($"VACUUM; PRAGMA user_version = {version}");
            await db.Database.ExecuteSqlRawAsync(rewrite, cancel);
        }
        catch (SqliteException reason)
        {
            // It needs room for two more copies, and the app works without it.
            LogNotErased(reason.Message);
        }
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

    private void RestrictAccess()
    {
        try
        {
            file.RestrictAccess();
        }
        catch (Exception reason) when (reason is IOException or UnauthorizedAccessException)
        {
            // Only a file's owner can change its mode, and some volumes have none.
            LogNotRestricted(reason.Message);
        }
    }

    [LoggerMessage(LogLevel.Warning, "Other users can read the database file. Change its mode to 600. {Reason}")]
    private partial void LogNotRestricted(string reason);

    [LoggerMessage(LogLevel.Warning, "The database file wasn't rewritten, so it may hold deleted text. {Reason}")]
    private partial void LogNotErased(string reason);
}
