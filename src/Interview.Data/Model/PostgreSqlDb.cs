using System.Data.Common;
using Interview.Data.Live;
using Interview.Data.Startup;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Model;

/// <summary>The EF Core context for PostgreSQL.</summary>
internal sealed class PostgreSqlDb(DbContextOptions<PostgreSqlDb> options) : InterviewDb(options)
{
    /// <summary>Creates a standalone context, for use by command-line commands.</summary>
    public static PostgreSqlDb Open(PostgreSqlServer server)
    {
        var options = new DbContextOptionsBuilder<PostgreSqlDb>();
        ContextOptions.Use(options, server);
        return new PostgreSqlDb(options.Options);
    }

    /// <inheritdoc/>
    public override Task LockSession(Guid session) =>
        Database.ExecuteSqlAsync($"SELECT 1 FROM sessions WHERE id = {session} FOR NO KEY UPDATE");

    /// <inheritdoc/>
    protected override Task LockUserRow(Guid user) =>
        Database.ExecuteSqlAsync($"SELECT 1 FROM users WHERE id = {user} FOR UPDATE");

    /// <inheritdoc/>
    public override Task LockMatches() =>
        Database.ExecuteSqlAsync($"SELECT pg_advisory_xact_lock(hashtext('interview matches'))");

    /// <inheritdoc/>
    /// <remarks>The timeout releases the lock if its node loses power or its network.</remarks>
    public override Task LockHeartbeat() => Database.ExecuteSqlRawAsync(
        """
        SELECT set_config('idle_in_transaction_session_timeout', '15s', true),
            pg_advisory_xact_lock(hashtext('interview heartbeat'))
        """);

    /// <inheritdoc/>
    protected override Task NotifyOtherServers(Guid id) =>
        Database.ExecuteSqlAsync($"SELECT pg_notify({PostgreSqlChangeListener.Channel}, {id.ToString()})");

    /// <inheritdoc/>
    public override Task<long> GetSizeBytes(CancellationToken cancel) => Database
        .SqlQueryRaw<long>("""SELECT pg_database_size(current_database()) AS "Value" """)
        .SingleAsync(cancel);

    /// <inheritdoc/>
    /// <remarks>Stored in the database's comment, which, unlike the tables, isn't part of a backup.</remarks>
    public override Task RecordBackup(CancellationToken cancel) => Database.ExecuteSqlRawAsync(
        """
        DO $$ BEGIN
            EXECUTE format('COMMENT ON DATABASE %I IS %L', current_database(), 'Last backup: ' || now());
        END $$
        """,
        cancel);

    /// <inheritdoc/>
    public override Task<DateTimeOffset?> GetLastBackupTime(CancellationToken cancel) => Database
        .SqlQueryRaw<DateTimeOffset?>(
            """
            SELECT substring(shobj_description(oid, 'pg_database') FROM 'Last backup: (.*)')::timestamptz AS "Value"
            FROM pg_database WHERE datname = current_database()
            """)
        .SingleAsync(cancel);

    /// <inheritdoc/>
    public override Task<DateTimeOffset?> GetServerTime(CancellationToken cancel) =>
        Database.SqlQueryRaw<DateTimeOffset?>("""SELECT clock_timestamp() AS "Value" """).SingleAsync(cancel);

    /// <inheritdoc/>
    public override object ToColumnValue(DateTimeOffset time) => time;

    /// <inheritdoc/>
    public override DateTimeOffset ReadTime(DbDataReader reader, int column) =>
        reader.GetFieldValue<DateTimeOffset>(column);
}
