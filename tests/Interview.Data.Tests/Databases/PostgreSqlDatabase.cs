using Npgsql;

namespace Interview.Data.Tests.Databases;

/// <summary>A new database on the tests' own server.</summary>
public sealed class PostgreSqlDatabase(OwnServer server) : Database
{
    private string? _connection;

    public override async Task<DatabaseOptions> Options() => new(
        DatabaseProvider.PostgreSQL, _connection ??= await server.CreateDatabase());

    protected override async Task CopyTemplate() => _connection ??= await server.CopyDatabase(
        template => new PostgreSqlDatabase(server) { _connection = template }.Migrate());

    /// <summary>Also closes pooled connections, which count against the server's limit.</summary>
    protected override async Task Drop()
    {
        if (_connection is null)
        {
            return;
        }

        var address = new NpgsqlConnectionStringBuilder(_connection) { Pooling = false };
        var name = address.Database;
        address.Database = "postgres";
        await using var connection = new NpgsqlConnection(address.ConnectionString);
        await connection.OpenAsync();
        await using var drop = new NpgsqlCommand($"DROP DATABASE \"{name}\" WITH (FORCE)", connection);
        await drop.ExecuteNonQueryAsync();
    }
}
