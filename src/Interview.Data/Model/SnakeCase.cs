using System.ComponentModel.DataAnnotations.Schema;
using System.Reflection;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata;

namespace Interview.Data.Model;

/// <summary>Converts table, column, and index names to snake case, as in <c>session_items.content_hash</c>.</summary>
internal static class SnakeCase
{
    public static void Apply(IMutableModel model)
    {
        // Entities mapped to a JSON column have no tables or columns to rename.
        foreach (var entity in model.GetEntityTypes().Where(entity => !entity.IsMappedToJson()))
        {
            entity.SetTableName(ToSnakeCase(entity.GetTableName()!));
            var nestedProperties = entity.GetComplexProperties().SelectMany(part => part.ComplexType.GetProperties());
            foreach (var property in entity.GetProperties().Concat(nestedProperties))
            {
                // A column keeps its stored name when its property is renamed.
                var pinned = property.PropertyInfo?.GetCustomAttribute<ColumnAttribute>()?.Name;
                property.SetColumnName(pinned ?? ToSnakeCase(property.Name));
            }

            foreach (var key in entity.GetKeys())
            {
                key.SetName(ToSnakeCase(key.GetName()!));
            }

            foreach (var key in entity.GetForeignKeys())
            {
                key.SetConstraintName(ToSnakeCase(key.GetConstraintName()!));
            }

            foreach (var index in entity.GetIndexes())
            {
                index.SetDatabaseName(ToSnakeCase(index.GetDatabaseName()!));
            }
        }
    }

    private static string ToSnakeCase(string name) => JsonNamingPolicy.SnakeCaseLower.ConvertName(name);
}
