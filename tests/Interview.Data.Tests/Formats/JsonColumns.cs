using System.Text.Json.Nodes;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Design;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Storage.Json;

namespace Interview.Data.Tests.Formats;

/// <summary>Converts JSON columns, in which each engine encodes timestamps and bytes differently.</summary>
internal static class JsonColumns
{
    /// <summary>The values of an object by name, as the app reads them.</summary>
    public static IEnumerable<KeyValuePair<string, object?>> Read(
        IModel model, string table, string column, string json)
    {
        var values = JsonNode.Parse(json)!;
        return
            from property in Properties(model, table, column)
            let text = values[property.Key]?.ToJsonString()
            select KeyValuePair.Create(property.Key, text is null ? null : property.Value.FromJsonString(text));
    }

    /// <summary>Converts SQLite's JSON to another engine's encoding.</summary>
    public static string FromSqlite(IModel to, string table, string column, string json)
    {
        using var sqlite = ((IDesignTimeDbContextFactory<SqliteDb>)new DesignTimeContextFactory()).CreateDbContext([]);
        var writers = Properties(to, table, column);
        return new JsonObject(Read(sqlite.Model, table, column, json).Select(value => KeyValuePair.Create(
            value.Key, value.Value is null ? null : JsonNode.Parse(writers[value.Key].ToJsonString(value.Value)))))
            .ToJsonString();
    }

    private static SortedDictionary<string, JsonValueReaderWriter> Properties(
        IModel model, string table, string column) =>
        new(model.GetEntityTypes()
            .Single(type => type.GetTableName() == table && type.GetContainerColumnName() == column)
            .GetProperties()
            .Where(property => property.GetJsonPropertyName() is not null)
            .ToDictionary(
                property => property.GetJsonPropertyName()!,
                property => property.GetJsonValueReaderWriter() ?? property.GetTypeMapping().JsonValueReaderWriter!),
            StringComparer.Ordinal);
}
