using System.Globalization;
using Interview.Data.Model;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using NpgsqlTypes;

namespace Interview.Data.Tests.Formats;

/// <summary>Turns a release's SQLite file into the database that the release would have left in PostgreSQL.</summary>
internal static class PostgreSqlCopy
{
    /// <summary>Fills the empty database of the given services.</summary>
    public static async Task Fill(IServiceProvider services, string sqliteFile)
    {
        await using var db = services.GetRequiredService<IDbContextFactory<InterviewDb>>().CreateDbContext();
        await using var file = new SqliteConnection($"Data Source={sqliteFile};Mode=ReadOnly;Pooling=False");
        file.Open();
        var last = Read(file, "SELECT max(\"MigrationId\") FROM \"__EFMigrationsHistory\"").Single()[0].ToString()!;
        // PostgreSQL's migration has the same name with another timestamp.
        await db.GetService<IMigrator>().MigrateAsync(last[(last.IndexOf('_', StringComparison.Ordinal) + 1)..]);
        await Copy(file, (NpgsqlConnection)db.Database.GetDbConnection(), db.Model);
    }

    private static async Task Copy(SqliteConnection file, NpgsqlConnection server, IModel model)
    {
        await server.OpenAsync();
        // Turns off foreign keys, as tables are not copied in the order of their references.
        await Run(server, "SET session_replication_role = replica");
        var tables = Read(
            file,
            """
            SELECT name FROM sqlite_schema
            WHERE type = 'table' AND name NOT GLOB 'sqlite*' AND name NOT GLOB '__EF*'
            """);
        foreach (var table in tables.Select(row => (string)row[0]))
        {
            var columns = Read(file, $"SELECT name FROM pragma_table_info('{table}')").ConvertAll(row => $"{row[0]}");
            var names = string.Join(", ", columns.Select(column => $"\"{column}\""));
            var places = string.Join(", ", columns.Select((_, index) => $"${index + 1}"));
            var types = await Types(server, $"SELECT {names} FROM \"{table}\"");
            foreach (var row in Read(file, $"SELECT {names} FROM \"{table}\""))
            {
                await Run(server, $"INSERT INTO \"{table}\" ({names}) VALUES ({places})", [.. row.Select(Text)]);
            }

            object Text(object value, int index) => (value, types[index]) switch
            {
                (DBNull, _) => value,
                (long time, "timestamp with time zone") => DateTimeOffset.FromUnixTimeMilliseconds(time).ToString("O"),
                (string json, "jsonb") => JsonColumns.FromSqlite(model, table, columns[index], json),
                (byte[] bytes, _) => $"\\x{Convert.ToHexString(bytes)}",
                _ => Convert.ToString(value, CultureInfo.InvariantCulture)!,
            };
        }

        await Run(server, "SET session_replication_role = DEFAULT");
        // A generated id must not collide with a copied one.
        await Run(
            server,
            """
            SELECT setval(pg_get_serial_sequence(quote_ident(table_name), column_name), 1000)
            FROM information_schema.columns WHERE is_identity = 'YES'
            """);
    }

    private static async Task<List<string>> Types(NpgsqlConnection server, string query)
    {
        await using var command = new NpgsqlCommand(query, server);
        await using var reader = await command.ExecuteReaderAsync();
        return [.. Enumerable.Range(0, reader.FieldCount).Select(reader.GetDataTypeName)];
    }

    private static async Task Run(NpgsqlConnection server, string statement, params object[] values)
    {
        await using var command = new NpgsqlCommand(statement, server);
        foreach (var value in values)
        {
            // The server parses the text as the column's type.
            command.Parameters.Add(new NpgsqlParameter { Value = value, NpgsqlDbType = NpgsqlDbType.Unknown });
        }

        await command.ExecuteNonQueryAsync();
    }

    private static List<object[]> Read(SqliteConnection file, string query)
    {
        using var command = file.CreateCommand();
        command.CommandText = query;
        using var reader = command.ExecuteReader();
        var rows = new List<object[]>();
        while (reader.Read())
        {
            var row = new object[reader.FieldCount];
            reader.GetValues(row);
            rows.Add(row);
        }

        return rows;
    }
}
