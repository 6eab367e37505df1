using Interview.Data.Hiring.Assessing;
using Microsoft.Data.Sqlite;

namespace Interview.Benchmarks.Learners;

/// <summary>Multiplies a SQLite database's candidates, which is much faster than playing their attempts.</summary>
internal static class CandidateCopier
{
    private static readonly (string Table, string[] Ids)[] Tables =
    [
        ("users", ["id"]),
        ("sessions", ["id", "user_id"]),
        ("session_items", ["session_id"]),
        ("attempts", ["id", "user_id", "session_id"]),
        ("candidates", ["id", "learner_id", "session_id", "browser_id", "key_hash"]),
        ("reviews", ["candidate_id"]),
        ("audit_entries", ["id"]),
    ];

    /// <summary>Copies the candidates until there are enough, and moves all attempts an hour back.</summary>
    public static async Task Copy(string connectionString, int present, int wanted, CancellationToken cancel)
    {
        await using var connection = new SqliteConnection(connectionString);
        await connection.OpenAsync(cancel);
        await Execute("UPDATE sessions SET started_at = started_at - 3600000, finished_at = finished_at - 3600000");
        await Execute("UPDATE candidates SET result_due_at = NULL, is_finished = 1");
        await Execute($"UPDATE candidates SET published_status = {InvitationStatus.Finished:D}");
        foreach (var (table, ids) in Tables)
        {
            var columns = (string)(await Execute($"SELECT group_concat(name) FROM pragma_table_info('{table}')"))!;
            var values = columns.Split(',').Select(column => column switch
            {
                "number" => $"number + n * {present}",
                "email" => "n || email", // With the same address, the copies would all be one person.
                _ when ids.Contains(column, StringComparer.Ordinal) => $"printf('F%03X', n) || substr({column}, 5)",
                _ => $"[{column}]",
            });
            await Execute(
                $"""
                WITH RECURSIVE copies(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM copies LIMIT {(wanted / present) - 1})
                INSERT INTO {table} SELECT {string.Join(", ", values)} FROM copies CROSS JOIN {table}
                """);
        }

        async Task<object?> Execute(string sql)
        {
            await using var command = new SqliteCommand(sql, connection);
            return await command.ExecuteScalarAsync(cancel);
        }
    }
}
