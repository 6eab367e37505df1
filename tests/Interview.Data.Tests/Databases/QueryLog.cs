using System.Collections.Concurrent;
using System.Data.Common;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Databases;

/// <summary>The queries that a server sends to its database.</summary>
internal sealed class QueryLog : DbCommandInterceptor
{
    private readonly ConcurrentQueue<string> _queries = new();

    /// <summary>Runs an action on a separate node and returns the queries that it sent.</summary>
    public static async Task<IReadOnlyList<string>> Capture<TService>(Database database, Func<TService, Task> work)
        where TService : notnull
    {
        var log = new QueryLog();
        await using var server = await database.Start(services => services
            .ConfigureDbContext<SqliteDb>(options => options.AddInterceptors(log), ServiceLifetime.Singleton)
            .ConfigureDbContext<PostgreSqlDb>(options => options.AddInterceptors(log), ServiceLifetime.Singleton));
        await work(server.GetRequiredService<TService>());
        return [.. log._queries];
    }

    public override ValueTask<InterceptionResult<DbDataReader>> ReaderExecutingAsync(
        DbCommand command,
        CommandEventData eventData,
        InterceptionResult<DbDataReader> result,
        CancellationToken cancellationToken = default)
    {
        _queries.Enqueue(command.CommandText);
        return ValueTask.FromResult(result);
    }
}
