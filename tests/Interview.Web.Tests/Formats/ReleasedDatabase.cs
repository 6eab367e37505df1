using System.Text.Json.Nodes;
using Interview.Architecture.Tests;
using Microsoft.Data.Sqlite;

namespace Interview.Web.Tests.Formats;

/// <summary>The SQLite file that a release wrote, read without the app.</summary>
internal sealed class ReleasedDatabase(string format)
{
    private const string Folder = "tests/Interview.Data.Tests/Formats";

    public static TheoryData<string> Formats =>
        [.. Repository.Files(Folder, "*.sqlite").Select(file => Path.GetFileNameWithoutExtension(file)!)];

    public string Format => format;

    public string File { get; } = Repository.Files(Folder, $"{format}.sqlite").Single();

    public DateTimeOffset LastUsed =>
        DateTimeOffset.FromUnixTimeMilliseconds((long)Query("SELECT max(created_at) FROM users").Single());

    /// <summary>Lists a table's IDs, or none if the release didn't have the table.</summary>
    public List<Guid> ListIds(string table) => ListTables().Contains(table, StringComparer.Ordinal)
        ? Query($"SELECT id FROM {table} ORDER BY id").ConvertAll(id => Guid.Parse($"{id}"))
        : [];

    /// <summary>Lists each stored line of two or more words, including those in JSON, but not the bank's.</summary>
    public List<string> ListPhrases()
    {
        var lines =
            from table in ListTables()
            where table != "contents"
            from value in Query($"SELECT * FROM \"{table}\"").OfType<string>()
            from text in ListTexts(value)
            from line in text.Split('\n', StringSplitOptions.TrimEntries)
            where line.Contains(' ', StringComparison.Ordinal)
            select line;
        return [.. lines.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
    }

    private IEnumerable<string> ListTables() =>
        Query("SELECT name FROM sqlite_schema WHERE type = 'table'").Cast<string>();

    private static IEnumerable<string> ListTexts(string value) =>
        value.StartsWith("{\"", StringComparison.Ordinal) || value.StartsWith("[{", StringComparison.Ordinal)
            ? ListTexts(JsonNode.Parse(value))
            : [value];

    private static IEnumerable<string> ListTexts(JsonNode? node) => node switch
    {
        JsonObject fields => fields.SelectMany(field => ListTexts(field.Value)),
        JsonArray items => items.SelectMany(ListTexts),
        JsonValue value when value.TryGetValue(out string? text) => ListTexts(text),
        _ => [],
    };

    /// <summary>Returns the values of every row and column.</summary>
    private List<object> Query(string sql)
    {
        using var connection = new SqliteConnection($"Data Source={File};Mode=ReadOnly;Pooling=False");
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        using var reader = command.ExecuteReader();
        var values = new List<object>();
        while (reader.Read())
        {
            values.AddRange(Enumerable.Range(0, reader.FieldCount).Select(reader.GetValue));
        }

        return values;
    }
}
