using System.Text.Json;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Writing;

/// <summary>Inserts any number of rows with one statement. EF Core would send a statement for each row.</summary>
internal static class BulkInsert
{
    /// <summary>Sends the rows as one JSON array, so the statement's text doesn't depend on their number.</summary>
    /// <param name="insert">Constant SQL that selects <c>value ->> 'Property'</c> from <c>new_rows</c>.</param>
    /// <param name="parameters">The values of its placeholders, which start at <c>{1}</c>.</param>
    public static Task InsertMany<T>(
        this InterviewDb db, IEnumerable<T> rows, string insert, params object[] parameters)
    {
        var source = db is SqliteDb ? "json_each({0})" : "json_array_elements(CAST({0} AS json))";
        var sql = $"WITH new_rows AS (SELECT value FROM {source}) {insert}";
        return db.Database.ExecuteSqlRawAsync(sql, parameters.Prepend(JsonSerializer.Serialize(rows)));
    }
}
