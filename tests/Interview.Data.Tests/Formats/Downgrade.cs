using System.Reflection;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.EntityFrameworkCore.Migrations.Operations;

namespace Interview.Data.Tests.Formats;

/// <summary>Gives a database the schema of an earlier release. Released migrations have no Down method.</summary>
internal static class Downgrade
{
    /// <summary>Drops what the migrations after the given one have added, and adds what they have dropped.</summary>
    public static async Task To(InterviewDb db, string migration)
    {
        var assembly = db.GetService<IMigrationsAssembly>();
        var later = assembly.Migrations.SkipWhile(entry => entry.Value.Name != migration).Skip(1);
        foreach (var (id, type) in later.Reverse())
        {
            foreach (var operation in ListOperations(db, type).Reverse())
            {
                await db.Database.ExecuteSqlRawAsync(GetUndoSql(db, operation));
            }

            await db.Database.ExecuteSqlRawAsync(db.GetService<IHistoryRepository>().GetDeleteScript(id));
        }
    }

    private static IReadOnlyList<MigrationOperation> ListOperations(InterviewDb db, TypeInfo migration) =>
        db.GetService<IMigrationsAssembly>().CreateMigration(migration, db.Database.ProviderName!).UpOperations;

    private static string GetUndoSql(InterviewDb db, MigrationOperation operation) => operation switch
    {
        CreateTableOperation table => $"DROP TABLE {table.Name}",
        CreateIndexOperation index => $"DROP INDEX {index.Name}",
        AddColumnOperation column => $"ALTER TABLE {column.Table} DROP COLUMN {column.Name}",
        DropTableOperation table => GetOriginalSql<CreateTableOperation>(db, added => added.Name == table.Name),
        DropColumnOperation column =>
            GetOriginalSql<AddColumnOperation>(db, added => added.Table == column.Table && added.Name == column.Name),
        _ => throw new NotSupportedException($"{operation} can't be undone."),
    };

    private static string GetOriginalSql<T>(InterviewDb db, Func<T, bool> isMatch)
        where T : MigrationOperation
    {
        var original = db.GetService<IMigrationsAssembly>().Migrations.Values
            .SelectMany(type => ListOperations(db, type))
            .OfType<T>()
            .Single(isMatch);
        return db.GetService<IMigrationsSqlGenerator>().Generate([original]).Single().CommandText;
    }
}
