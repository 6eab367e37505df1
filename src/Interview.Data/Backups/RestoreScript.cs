using System.Text;
using Npgsql;

namespace Interview.Data.Backups;

/// <summary>Runs the SQL script that pg_restore generates from a backup, in the caller's transaction.</summary>
/// <remarks>psql can't do that: its transaction would end before the app has reapplied the deletions.</remarks>
internal static class RestoreScript
{
    /// <summary>The line that ends the rows of a <c>COPY</c> statement.</summary>
    private const string EndOfCopyData = @"\.";

    /// <summary>A script has its database's encoding. This one passes any bytes through unchanged.</summary>
    public static Encoding Bytes => Encoding.Latin1;

    /// <summary>Runs a script that's read as <see cref="Bytes"/>.</summary>
    /// <param name="onRowsCopied">Called after each table's rows.</param>
    public static async Task Run(
        TextReader script, NpgsqlConnection connection, Action onRowsCopied, CancellationToken cancel)
    {
        var statements = new StringBuilder();
        while (await script.ReadLineAsync(cancel) is { } line)
        {
            if (StartsRows(line))
            {
                await Execute(statements.ToString(), connection, cancel);
                statements.Clear();
                await CopyRows(line, script, connection, cancel);
                onRowsCopied();
            }
            else if (!IsSkipped(line))
            {
                statements.Append(line).Append('\n');
            }
        }

        // The script empties the search path, among other settings.
        await Execute($"{statements}RESET ALL;", connection, cancel);
    }

    /// <summary>Reads the first column of a script's first table.</summary>
    public static async Task<List<string>> ReadFirstColumn(TextReader script, CancellationToken cancel) =>
    [
        .. (await script.ReadToEndAsync(cancel)).Split('\n', StringSplitOptions.TrimEntries)
            .SkipWhile(line => !StartsRows(line))
            .Skip(1)
            .TakeWhile(line => line != EndOfCopyData)
            .Select(line => line.Split('\t')[0]),
    ];

    private static bool StartsRows(string line) =>
        line.StartsWith("COPY ", StringComparison.Ordinal) && line.EndsWith(" FROM stdin;", StringComparison.Ordinal);

    /// <summary>
    /// Skips psql's own commands, the transaction around large objects, and a setting that pg_restore has written since
    /// version 17 and that older servers reject.
    /// </summary>
    private static bool IsSkipped(string line) =>
        line.StartsWith(@"\restrict ", StringComparison.Ordinal)
        || line.StartsWith(@"\unrestrict ", StringComparison.Ordinal)
        || line is "BEGIN;" or "COMMIT;" or "SET transaction_timeout = 0;";

    private static string Decode(string sql) => Encoding.UTF8.GetString(Bytes.GetBytes(sql));

    private static async Task Execute(string sql, NpgsqlConnection connection, CancellationToken cancel)
    {
        // Zero turns the timeout off, because indexing a large table can take a long time.
        await using var command = new NpgsqlCommand(Decode(sql), connection) { CommandTimeout = 0 };
        await command.ExecuteNonQueryAsync(cancel);
    }

    private static async Task CopyRows(
        string statement, TextReader script, NpgsqlConnection connection, CancellationToken cancel)
    {
        await using var table = await connection.BeginTextImportAsync(Decode(statement), cancel);
        while (await script.ReadLineAsync(cancel) is { } row and not EndOfCopyData)
        {
            await table.BaseStream.WriteAsync(Bytes.GetBytes($"{row}\n"), cancel);
        }
    }
}
