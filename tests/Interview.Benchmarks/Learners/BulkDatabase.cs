using System.Data.Common;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Interview.Benchmarks.Learners;

/// <summary>Bulk-inserts rows using each engine's fastest method, bypassing the app.</summary>
internal abstract class BulkDatabase : IAsyncDisposable
{
    /// <summary>Adds rows to a table.</summary>
    /// <param name="columns">The comma-separated column names.</param>
    /// <param name="rows">A value for each column.</param>
    public abstract Task Add(string table, string columns, IEnumerable<object?[]> rows, CancellationToken cancel);

    /// <summary>The values of a query with one column.</summary>
    public async Task<HashSet<T>> Read<T>(string query, CancellationToken cancel)
    {
        await using var command = Connection.CreateCommand();
        command.CommandText = query;
        await using var reader = await command.ExecuteReaderAsync(cancel);
        var values = new HashSet<T>();
        while (await reader.ReadAsync(cancel))
        {
            values.Add(await reader.GetFieldValueAsync<T>(0, cancel));
        }

        return values;
    }

    /// <summary>Gives every learner a new revision, as the app's own writes do, so that no cache hides a row.</summary>
    public async Task ChangeRevisions(CancellationToken cancel)
    {
        await using var command = Connection.CreateCommand();
        command.CommandText = "UPDATE users SET revision = @revision";
        var revision = command.CreateParameter();
        revision.ParameterName = "revision";
        revision.Value = Guid.NewGuid();
        command.Parameters.Add(revision);
        await command.ExecuteNonQueryAsync(cancel);
    }

    /// <summary>Runs the maintenance that the database would eventually run on its own.</summary>
    public async Task Analyze(CancellationToken cancel)
    {
        await using var command = Connection.CreateCommand();
        command.CommandTimeout = 0;
        command.CommandText = AnalyzeStatement;
        await command.ExecuteNonQueryAsync(cancel);
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => Connection.DisposeAsync();

    protected abstract DbConnection Connection { get; }

    protected abstract string AnalyzeStatement { get; }
}

/// <inheritdoc/>
internal sealed class BulkSqlite : BulkDatabase
{
    private readonly SqliteConnection _connection;

    public BulkSqlite(string connection)
    {
        _connection = new SqliteConnection($"{connection};Foreign Keys=False");
        _connection.Open();
        using var faster = _connection.CreateCommand();
        faster.CommandText = "PRAGMA synchronous = OFF; PRAGMA cache_size = -1000000;";
        faster.ExecuteNonQuery();
    }

    /// <inheritdoc/>
    protected override DbConnection Connection => _connection;

    /// <inheritdoc/>
    protected override string AnalyzeStatement => "PRAGMA wal_checkpoint(TRUNCATE);";

    /// <inheritdoc/>
    public override async Task Add(
        string table, string columns, IEnumerable<object?[]> rows, CancellationToken cancel)
    {
        await using var transaction = (SqliteTransaction)await _connection.BeginTransactionAsync(cancel);
        await using var insert = _connection.CreateCommand();
        insert.Transaction = transaction;
        var names = Enumerable.Range(0, columns.Split(',').Length).Select(i => $"$p{i}").ToArray();
        insert.CommandText = $"INSERT INTO {table} ({columns}) VALUES ({string.Join(',', names)})";
        var values = Array.ConvertAll(names, name => insert.Parameters.AddWithValue(name, DBNull.Value));
        foreach (var row in rows)
        {
            for (var i = 0; i < row.Length; i++)
            {
                values[i].Value = row[i] switch
                {
                    null => DBNull.Value,
                    DateTimeOffset time => time.ToUnixTimeMilliseconds(),
                    var value => value,
                };
            }

            insert.ExecuteNonQuery();
        }

        await transaction.CommitAsync(cancel);
    }
}

/// <inheritdoc/>
internal sealed class BulkPostgreSql : BulkDatabase
{
    private readonly NpgsqlConnection _connection;

    public BulkPostgreSql(string connection)
    {
        _connection = new NpgsqlConnection(connection);
        _connection.Open();
    }

    /// <inheritdoc/>
    protected override DbConnection Connection => _connection;

    /// <inheritdoc/>
    protected override string AnalyzeStatement => "VACUUM ANALYZE";

    /// <inheritdoc/>
    public override async Task Add(
        string table, string columns, IEnumerable<object?[]> rows, CancellationToken cancel)
    {
        await using var copy = await _connection.BeginBinaryImportAsync(
            $"COPY {table} ({columns}) FROM STDIN (FORMAT BINARY)", cancel);
        foreach (var row in rows)
        {
            await copy.StartRowAsync(cancel);
            foreach (var value in row)
            {
                await (value is null ? copy.WriteNullAsync(cancel) : copy.WriteAsync(value, cancel));
            }
        }

        await copy.CompleteAsync(cancel);
    }
}
