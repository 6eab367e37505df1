using Interview.Data.Model;
using Interview.Data.Startup;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.Extensions.Caching.Memory;

namespace Interview.Data.Tests.Model;

/// <summary>Runs alone, because all contexts in a process share the cache.</summary>
[CollectionDefinition(nameof(QueryCacheTests), DisableParallelization = true)]
[Collection(nameof(QueryCacheTests))]
public sealed class QueryCacheTests
{
    [Fact]
    [Trait("Category", "Slow")]
    public void As_many_queries_as_the_app_has_are_compiled_only_once()
    {
        const int QueryCount = 1000;
        var compiledCount = 0;
        var options = new DbContextOptionsBuilder<SqliteDb>();
        ContextOptions.Use(options, SqliteFile.Of(new(DatabaseProvider.Sqlite, "Data Source=never-opened.db")));
        options.LogTo(_ => compiledCount++, [CoreEventId.QueryCompilationStarting]);
        using var db = new SqliteDb(options.Options);

        // A server starts with an empty cache. Here, other tests have filled most of it, for both database providers.
        Assert.IsType<MemoryCache>(db.GetService<IMemoryCache>()).Clear();

        // A tag is part of the cache key, so these are different queries.
        var queries = Enumerable.Range(0, QueryCount)
            .Select(number => db.Settings.Select(row => row.UserId).TagWith($"Query {number}"))
            .ToList();
        foreach (var query in queries.Concat(queries))
        {
            query.ToQueryString();
        }

        Assert.Equal(QueryCount, compiledCount);
    }
}
