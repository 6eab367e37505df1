using System.Data.Common;
using Interview.Data.Model;
using Interview.Data.Upgrades;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Startup;

/// <summary>Opens and upgrades the database at startup, or explains in one line why it can't.</summary>
internal abstract class DatabaseInitializer(
    IDbContextFactory<InterviewDb> contexts, DatabaseUpgrade upgrade, DatabaseOrigin origin, UpgradeRunner steps)
{
    /// <summary>Prepares the database.</summary>
    /// <exception cref="DatabaseUnavailableException">The database can't be opened or migrated.</exception>
    public async Task Run(CancellationToken cancel)
    {
        try
        {
            await using var db = await contexts.CreateDbContextAsync(cancel);
            await Open(db, cancel);
            try
            {
                await ApplyPendingMigrations(db, cancel);
                await origin.Identify(db, cancel);
                await steps.RunPending(db, cancel);
                await EraseDeletedData(db, cancel);
            }
            finally
            {
                await ReleaseLock(db);
            }
        }
        catch (Exception reason) when (FindStorageError(reason) is { } cause)
        {
            throw new DatabaseUnavailableException(ToSingleLine(Explain(cause)), reason);
        }
    }

    /// <summary>Throws if the database has migrations that this version doesn't know.</summary>
    /// <param name="database">The database's display name.</param>
    /// <param name="applied">The applied migrations.</param>
    /// <param name="db">A context that provides this version's migrations.</param>
    /// <exception cref="DatabaseUnavailableException">A newer version has used it.</exception>
    public static void ThrowIfNewer(string database, IEnumerable<string> applied, InterviewDb db)
    {
        var unknown = applied.Except(db.Database.GetMigrations(), StringComparer.Ordinal).ToList();
        if (unknown.Count > 0)
        {
            throw new DatabaseUnavailableException(
                $"The database {database} was used by a newer version of this app ({unknown[^1]}): "
                + "run that version, or restore an earlier backup.");
        }
    }

    /// <summary>
    /// Finds the database or disk error, which EF Core may have wrapped. Returns null for a bug in the app.
    /// </summary>
    public static Exception? FindStorageError(Exception? reason) => reason switch
    {
        DbException or IOException or UnauthorizedAccessException => reason,
        InvalidOperationException or DbUpdateException => FindStorageError(reason.InnerException),
        _ => null,
    };

    /// <summary>Opens the connection and prepares the database for use.</summary>
    protected abstract Task Open(InterviewDb db, CancellationToken cancel);

    /// <summary>Applies pending migrations to an existing database.</summary>
    protected virtual Task Migrate(InterviewDb db, CancellationToken cancel) => db.Database.MigrateAsync(cancel);

    /// <summary>Removes what the database's files still hold of deleted rows, if the app can.</summary>
    protected virtual Task EraseDeletedData(InterviewDb db, CancellationToken cancel) => Task.CompletedTask;

    /// <summary>Unblocks other processes that are waiting for the database to be migrated.</summary>
    protected virtual Task ReleaseLock(InterviewDb db) => Task.CompletedTask;

    /// <summary>Returns a message that describes an error and how an operator can fix it.</summary>
    protected abstract string Explain(Exception reason);

    private static string ToSingleLine(string text) => text.ReplaceLineEndings(" ");

    private async Task ApplyPendingMigrations(InterviewDb db, CancellationToken cancel)
    {
        var applied = (await db.Database.GetAppliedMigrationsAsync(cancel)).ToList();
        ThrowIfNewer($"{this}", applied, db);
        var known = db.Database.GetMigrations().ToList();
        if (!known.Except(applied, StringComparer.Ordinal).Any())
        {
            return;
        }

        var isUpgrade = applied.Count > 0 && applied[^1] != known[^1];
        if (isUpgrade)
        {
            await upgrade.Run(from: applied[^1], to: known[^1], () => Migrate(db, cancel), cancel);
        }
        else
        {
            await db.Database.MigrateAsync(cancel);
        }
    }
}
