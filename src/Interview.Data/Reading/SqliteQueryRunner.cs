using System.Collections.Concurrent;
using Interview.Data.Model;
using Interview.Data.Startup;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Reading;

/// <summary>
/// Keeps a few connections open with their prepared statements. Opening a connection and preparing a statement take
/// several times as long as a short query.
/// </summary>
internal sealed class SqliteQueryRunner(DbContextOptions<SqliteDb> options, SqliteFile file) : IQueryRunner, IDisposable
{
    /// <summary>SQLite's queries are synchronous, so only about one per core runs at a time.</summary>
    private static readonly int MaxIdleContexts = 2 * Environment.ProcessorCount;

    private readonly ConcurrentQueue<SqliteDb> _idle = new();
    private volatile bool _isDisposed;

    /// <inheritdoc/>
    public async Task<T> Run<T>(Func<InterviewDb, Task<T>> query)
    {
        var db = _idle.TryDequeue(out var idle) ? idle : CreateContext();
        try
        {
            var isNewContext = db != idle;
            if (isNewContext)
            {
                await db.Database.OpenConnectionAsync();
            }

            var result = await query(db);
            Return(db);
            return result;
        }
        catch
        {
            // The connection may be broken.
            await db.DisposeAsync();
            throw;
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _isDisposed = true;
        while (_idle.TryDequeue(out var db))
        {
            db.Dispose();
        }
    }

    private SqliteDb CreateContext()
    {
        var db = new SqliteDb(options);
        db.Database.SetDbConnection(new StatementCachingConnection(file.ConnectionString), contextOwnsConnection: true);
        return db;
    }

    private void Return(SqliteDb db)
    {
        if (_isDisposed || _idle.Count >= MaxIdleContexts)
        {
            db.Dispose();
            return;
        }

        _idle.Enqueue(db);
    }
}
