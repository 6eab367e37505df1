using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using Interview.Data.Sessions;
using Microsoft.Data.Sqlite;

namespace Interview.EndToEnd.Tests.App;

/// <summary>Direct access to the app's database file.</summary>
internal sealed class Database
{
    private readonly string _connection;

    static Database()
    {
        // Chooses the SQLite library, as it does in the app.
        RuntimeHelpers.RunModuleConstructor(typeof(QuizSessions).Module.ModuleHandle);
    }

    public Database(string file)
    {
        File = file;
        _connection = new SqliteConnectionStringBuilder { DataSource = file, Pooling = false }.ToString();
    }

    public string File { get; }

    /// <summary>Returns a session's stored answers: zero-based position, try, and score.</summary>
    public IReadOnlyList<(int Index, int Try, double Score)> Answers(Guid session)
    {
        using var connection = Open();
        using var command = connection.CreateCommand();
        command.CommandText = "SELECT place, try, score FROM attempts WHERE session_id = $session ORDER BY place, try";
        command.Parameters.AddWithValue("$session", Key(session));
        using var reader = command.ExecuteReader();
        var answers = new List<(int, int, double)>();
        while (reader.Read())
        {
            answers.Add((reader.GetInt32(0), reader.GetInt32(1), reader.GetDouble(2)));
        }

        return answers;
    }

    /// <summary>Returns the scores from a question's standalone page, oldest first.</summary>
    public IReadOnlyList<double> Scores(string question)
    {
        using var connection = Open();
        using var command = connection.CreateCommand();
        command.CommandText =
            "SELECT score FROM attempts WHERE question_id = $question AND session_id IS NULL ORDER BY at, id";
        command.Parameters.AddWithValue("$question", question);
        using var reader = command.ExecuteReader();
        var scores = new List<double>();
        while (reader.Read())
        {
            scores.Add(reader.GetDouble(0));
        }

        return scores;
    }

    /// <summary>Returns the question at a zero-based position in a session.</summary>
    public string QuestionAt(Guid session, int index)
    {
        using var connection = Open();
        using var command = connection.CreateCommand();
        command.CommandText = "SELECT question_id FROM session_items WHERE session_id = $session AND place = $place";
        command.Parameters.AddWithValue("$session", Key(session));
        command.Parameters.AddWithValue("$place", index);
        return (string)command.ExecuteScalar()!;
    }

    /// <summary>Returns the names of the empty tables.</summary>
    public IReadOnlyList<string> EmptyTables() =>
        [.. CountRows().Where(table => table.Value == 0).Select(table => table.Key)];

    /// <summary>Returns the number of rows in each table.</summary>
    public Dictionary<string, long> CountRows()
    {
        using var connection = Open();
        using var tables = connection.CreateCommand();
        tables.CommandText = "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT GLOB '__EF*'";
        using var reader = tables.ExecuteReader();
        var counts = new Dictionary<string, long>(StringComparer.Ordinal);
        while (reader.Read())
        {
            using var count = connection.CreateCommand();
            count.CommandText = $"SELECT count(*) FROM \"{reader.GetString(0)}\"";
            counts[reader.GetString(0)] = (long)count.ExecuteScalar()!;
        }

        return counts;
    }

    /// <summary>Determines whether a text is stored anywhere.</summary>
    public bool Contains(string text)
    {
        var copy = $"{File}.search";
        CopyTo(copy);
        return System.IO.File.ReadAllBytes(copy).AsSpan().IndexOf(Encoding.UTF8.GetBytes(text)) >= 0;
    }

    /// <summary>Replaces all data with that of a copy, while the app is running.</summary>
    public void RestoreFrom(string file)
    {
        using var copy = new Database(file).Open();
        using var connection = Open();

        // Unlike a command, a backup doesn't wait for the app's writes by itself.
        using var wait = connection.CreateCommand();
        wait.CommandText = "PRAGMA busy_timeout = 30000";
        wait.ExecuteNonQuery();
        copy.BackupDatabase(connection);
    }

    /// <summary>Writes a compacted copy that includes the write-ahead log's changes.</summary>
    public void CopyTo(string file)
    {
        System.IO.File.Delete(file);
        using var connection = Open();
        using var command = connection.CreateCommand();
        command.CommandText = "VACUUM INTO $file";
        command.Parameters.AddWithValue("$file", file);
        command.ExecuteNonQuery();
    }

    /// <summary>Sets an exam's remaining time. A negative value puts the deadline in the past.</summary>
    public void EndIn(Guid session, TimeSpan left)
    {
        using var connection = Open();
        using var command = connection.CreateCommand();
        command.CommandText = "UPDATE sessions SET deadline = $deadline WHERE id = $session";
        command.Parameters.AddWithValue("$deadline", (DateTimeOffset.UtcNow + left).ToUnixTimeMilliseconds());
        command.Parameters.AddWithValue("$session", Key(session));
        Assert.Equal(1, command.ExecuteNonQuery());
    }

    /// <summary>Runs a statement.</summary>
    public void Execute(string sql)
    {
        using var connection = Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        command.ExecuteNonQuery();
    }

    private SqliteConnection Open()
    {
        var connection = new SqliteConnection(_connection);
        connection.Open();
        return connection;
    }

    private static string Key(Guid id) => id.ToString("D", CultureInfo.InvariantCulture).ToUpperInvariant();
}
