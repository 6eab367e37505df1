using Interview.Data.Model;
using Interview.Data.Upgrades;
using Microsoft.EntityFrameworkCore;
using Npgsql;

namespace Interview.Data.Startup;

/// <inheritdoc/>
internal sealed class PostgreSqlInitializer(
    IDbContextFactory<InterviewDb> contexts,
    DatabaseUpgrade upgrade,
    DatabaseOrigin origin,
    UpgradeRunner steps,
    PostgreSqlServer server) : DatabaseInitializer(contexts, upgrade, origin, steps)
{
    private const int MaxAttempts = 200;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    /// <inheritdoc/>
    public override string ToString() => server.ToString();

    /// <summary>Opens the connection, and waits while another node brings the database up to date.</summary>
    /// <remarks>
    /// EF Core releases its own lock after each migration, so two nodes could alternate and run some twice.
    /// </remarks>
    protected override async Task Open(InterviewDb db, CancellationToken cancel)
    {
        // Zero turns the timeout off, because migrating a large table can take a long time.
        db.Database.SetCommandTimeout(TimeSpan.Zero);
        await db.Database.OpenConnectionAsync(cancel);
        await db.Database.ExecuteSqlRawAsync("SELECT pg_advisory_lock(hashtext('interview migrations'))", cancel);
    }

    /// <summary>Migrates the database while other nodes keep serving requests.</summary>
    /// <remarks>
    /// A migration waiting for a table lock, such as behind a backup, blocks all queries on that table, so it times out
    /// quickly and retries. Each migration is a transaction.
    /// </remarks>
    protected override async Task Migrate(InterviewDb db, CancellationToken cancel)
    {
        await db.Database.ExecuteSqlRawAsync("SET lock_timeout = '500ms'", cancel);
        for (var tries = 1; ; tries++)
        {
            try
            {
                await db.Database.MigrateAsync(cancel);
                break;
            }
            catch (Exception reason) when (tries < MaxAttempts && IsLockConflict(reason))
            {
                await Task.Delay(RetryDelay, cancel);
            }
        }

        await db.Database.ExecuteSqlRawAsync("RESET lock_timeout", cancel);
    }

    /// <inheritdoc/>
    protected override async Task ReleaseLock(InterviewDb db)
    {
        await db.Database.ExecuteSqlRawAsync("SELECT pg_advisory_unlock_all()");
        await db.Database.CloseConnectionAsync(); // a pooled context remembers that it was opened explicitly
    }

    /// <inheritdoc/>
    protected override string Explain(Exception reason) => (reason as PostgresException)?.SqlState switch
    {
        PostgresErrorCodes.InvalidPassword or PostgresErrorCodes.InvalidAuthorizationSpecification =>
            $"PostgreSQL at {server.Address} refused the user '{server.User}': check the name and the password.",
        PostgresErrorCodes.InvalidCatalogName =>
            $"PostgreSQL at {server.Address} has no database '{server.Database}': create it, owned by '{server.User}'.",
        PostgresErrorCodes.InsufficientPrivilege =>
            $"The user '{server.User}' can't create tables in {server}: make it the owner of the database.",
        PostgresErrorCodes.DuplicateTable or PostgresErrorCodes.DuplicateColumn =>
            $"The database {server} cannot be upgraded: {((PostgresException)reason).MessageText}. "
            + $"Another node may be upgrading it. {PostgreSqlServer.PoolerAdvice}",
        PostgresErrorCodes.LockNotAvailable =>
            $"The database {server} cannot be upgraded: a long transaction holds one of its tables. "
            + "Retry when it ends.",
        null => $"PostgreSQL at {server.Address} cannot be reached: {reason.Message}",
        _ => $"The database {server} cannot be used: {((PostgresException)reason).MessageText}",
    };

    private static bool IsLockConflict(Exception reason) => (reason.GetBaseException() as PostgresException)?.SqlState
        is PostgresErrorCodes.LockNotAvailable or PostgresErrorCodes.DeadlockDetected;
}
