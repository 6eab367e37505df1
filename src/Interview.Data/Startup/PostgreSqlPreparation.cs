using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;
using Npgsql;

namespace Interview.Data.Startup;

/// <inheritdoc/>
internal sealed class PostgreSqlPreparation(IDbContextFactory<InterviewDb> contexts, PostgreSqlServer server)
    : Preparation(contexts)
{
    /// <inheritdoc/>
    public override string ToString() => server.ToString();

    /// <summary>Opens the connection, and waits while another node brings the database up to date.</summary>
    /// <remarks>EF Core's own lock ends with each migration: two nodes would take turns, and run some twice.</remarks>
    protected override async Task Open(InterviewDb db, CancellationToken cancel)
    {
        db.Database.SetCommandTimeout(TimeSpan.Zero); // a large table takes its time
        await db.Database.OpenConnectionAsync(cancel);
        await db.Database.ExecuteSqlRawAsync("SELECT pg_advisory_lock(hashtext('interview migrations'))", cancel);
    }

    /// <inheritdoc/>
    protected override Task Release(InterviewDb db) =>
        db.Database.ExecuteSqlRawAsync("SELECT pg_advisory_unlock_all()");

    /// <inheritdoc/>
    protected override string Explain(Exception reason) => (reason as PostgresException)?.SqlState switch
    {
        PostgresErrorCodes.InvalidPassword or PostgresErrorCodes.InvalidAuthorizationSpecification =>
            $"PostgreSQL at {server.Address} refused the user '{server.User}': check the name and the password.",
        PostgresErrorCodes.InvalidCatalogName =>
            $"PostgreSQL at {server.Address} has no database '{server.Database}': create it, owned by '{server.User}'.",
        PostgresErrorCodes.InsufficientPrivilege =>
            $"The user '{server.User}' may not create tables in {server}: make it the owner of the database.",
        PostgresErrorCodes.DuplicateTable or PostgresErrorCodes.DuplicateColumn =>
            $"The database {server} cannot be upgraded: {((PostgresException)reason).MessageText}. "
            + $"Another node may be upgrading it. {PostgreSqlServer.PoolerAdvice}",
        null => $"PostgreSQL at {server.Address} cannot be reached: {reason.Message}",
        _ => $"The database {server} cannot be used: {((PostgresException)reason).MessageText}",
    };
}
