using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Startup;

/// <summary>Configures EF Core for each database provider.</summary>
internal static class ContextOptions
{
    /// <summary>
    /// Has room for about 4,000 compiled queries, which count 20 each. EF Core's own cache holds about 500, half of the
    /// app's queries, and would compile the others again and again.
    /// </summary>
    private static readonly MemoryCache QueryCache = new(new MemoryCacheOptions { SizeLimit = 80_000 });

    /// <summary>Uses a SQLite file.</summary>
    public static void Use(DbContextOptionsBuilder database, SqliteFile file) =>
        ApplyCommonOptions(database)
            .UseSqlite(file.ConnectionString, sqlite => sqlite.UseRelationalNulls())
            .ReplaceService<IMigrationsSqlGenerator, SqliteDropColumnSqlGenerator>()
            .AddInterceptors(SqlitePragmaInterceptor.Instance);

    /// <summary>Uses a SQLite file through a connection that lasts as long as its context.</summary>
    public static void Use(DbContextOptionsBuilder database, StatementCachingConnection connection) =>
        ApplyCommonOptions(database)
            .UseSqlite(connection, contextOwnsConnection: true, sqlite => sqlite.UseRelationalNulls())
            .ReplaceService<IMigrationsSqlGenerator, SqliteDropColumnSqlGenerator>()
            .AddInterceptors(SqlitePragmaInterceptor.Instance);

    /// <summary>Uses a PostgreSQL database.</summary>
    public static void Use(DbContextOptionsBuilder database, PostgreSqlServer server) =>
        ApplyCommonOptions(database).UseNpgsql(server.ConnectionString, postgreSql => postgreSql.UseRelationalNulls());

    private static DbContextOptionsBuilder ApplyCommonOptions(DbContextOptionsBuilder database) => database
        .UseQueryTrackingBehavior(QueryTrackingBehavior.NoTracking)
        .UseMemoryCache(QueryCache)
        .ConfigureWarnings(warnings => warnings
            // Logging every statement would drown out other messages.
            .Log((RelationalEventId.CommandExecuted, LogLevel.Debug))
            // These errors are also thrown, and the code that catches them reports them.
            .Log((RelationalEventId.ConnectionError, LogLevel.Debug))
            .Log((CoreEventId.QueryIterationFailed, LogLevel.Debug))
            .Log((CoreEventId.SaveChangesFailed, LogLevel.Debug))
            // Checking the model against the migrations would slow down startup, so a test does it instead.
            .Ignore(RelationalEventId.PendingModelChangesWarning));
}
