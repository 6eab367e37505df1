using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.EntityFrameworkCore.Migrations.Operations;

namespace Interview.Data.Tests.Formats;

/// <summary>Gives a database the schema of an earlier release. Released migrations have no Down method.</summary>
internal static class Downgrade
{
    /// <summary>Drops what the migrations after the given one have added.</summary>
    public static async Task To(InterviewDb db, string migration)
    {
        var assembly = db.GetService<IMigrationsAssembly>();
        var later = assembly.Migrations.SkipWhile(entry => entry.Value.Name != migration).Skip(1);
        foreach (var (id, type) in later.Reverse())
        {
            var additions = assembly.CreateMigration(type, db.Database.ProviderName!).UpOperations;
            foreach (var sql in additions.Reverse().Select(GetDropSql))
            {
                await db.Database.ExecuteSqlRawAsync(sql);
            }

            await db.Database.ExecuteSqlRawAsync(db.GetService<IHistoryRepository>().GetDeleteScript(id));
        }
    }

    private static string GetDropSql(MigrationOperation addition) => addition switch
    {
        CreateTableOperation table => $"DROP TABLE {table.Name}",
        CreateIndexOperation index => $"DROP INDEX {index.Name}",
        AddColumnOperation column => $"ALTER TABLE {column.Table} DROP COLUMN {column.Name}",
        _ => throw new NotSupportedException($"{addition} can't be undone."),
    };
}
