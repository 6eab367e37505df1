using Interview.Data.Model;
using Interview.Data.Startup;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace Interview.Data.Tests.Model;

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
