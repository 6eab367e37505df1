using System.Data.Common;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata;

namespace Interview.Data.Tests.Formats;

/// <summary>Every row of a database as text, the same for SQLite and PostgreSQL: the table, then its values.</summary>
internal static class StoredRows
{
    /// <summary>Longer values are abbreviated to a prefix, length, and hash.</summary>
    private const int MaxValueLength = 90;

    public static async Task<IReadOnlyList<string>> Read(InterviewDb db, CancellationToken cancel)
    {
        await db.Database.OpenConnectionAsync(cancel);
        var rows = new List<string>();
        foreach (var table in db.Model.GetRelationalModel().Tables)
        {
            var columns = table.Columns.OrderBy(column => column.Name, StringComparer.Ordinal).ToList();
            var names = string.Join(", ", columns.Select(column => $"\"{column.Name}\""));
            await using var command = db.Database.GetDbConnection().CreateCommand();
            command.CommandText = $"SELECT {names} FROM \"{table.Name}\"";
            await using var reader = await command.ExecuteReaderAsync(cancel);
            while (await reader.ReadAsync(cancel))
            {
                var values = columns.SelectMany((column, index) => Values(db, column, reader, index));
                rows.Add(table.Name + string.Concat(values.Select(value => $"\n  {value.Key}: {Text(value.Value)}")));
            }
        }

        return [.. rows.Order(StringComparer.Ordinal)];
    }

    /// <summary>The value of a column as the app reads it; for a JSON object, each of its values.</summary>
    private static IEnumerable<KeyValuePair<string, object?>> Values(
        InterviewDb db, IColumn column, DbDataReader reader, int index)
    {
        if (reader.IsDBNull(index))
        {
            return [new(column.Name, null)];
        }

        return column.PropertyMappings is [var mapping, ..]
            ? [new(column.Name, Value(db, mapping.Property.ClrType, reader, index))]
            : JsonColumns.Read(db.Model, column.Table.Name, column.Name, reader.GetString(index))
                .Select(value => KeyValuePair.Create($"{column.Name}.{value.Key}", value.Value));
    }

    /// <summary>Reads a typed value. SQLite stores timestamps, IDs, and Booleans as numbers or text.</summary>
    private static object Value(InterviewDb db, Type type, DbDataReader reader, int index) =>
        (Nullable.GetUnderlyingType(type) ?? type) switch
        {
            var time when time == typeof(DateTimeOffset) => db.ReadTime(reader, index),
            var day when day == typeof(DateOnly) => reader.GetFieldValue<DateOnly>(index),
            var id when id == typeof(Guid) => reader.GetGuid(index),
            var truth when truth == typeof(bool) => reader.GetBoolean(index),
            _ => reader.GetValue(index),
        };

    private static string Text(object? value) => value switch
    {
        null => "none",
        DateTimeOffset time => time.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ss.fffZ", CultureInfo.InvariantCulture),
        DateOnly day => day.ToString("O", CultureInfo.InvariantCulture),
        bool truth => truth ? "yes" : "no",
        byte[] bytes => Shorten(Convert.ToHexStringLower(bytes)),
        IEnumerable<string> several => string.Join(", ", several),
        _ => Shorten(Convert.ToString(value, CultureInfo.InvariantCulture)!),
    };

    private static string Shorten(string text)
    {
        var line = text.ReplaceLineEndings(" ");
        return line.Length <= MaxValueLength && line == text
            ? text
            : $"{line[..Math.Min(line.Length, MaxValueLength / 2)]}… ({text.Length} characters, SHA-256 "
                + $"{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..16]})";
    }
}
