using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.EntityFrameworkCore.Migrations.Operations;
using Microsoft.EntityFrameworkCore.Storage;

namespace Interview.Data.Backups.Revocations;

/// <summary>Lets this release's queries run on an earlier release's backup, without upgrading it.</summary>
internal static class PendingColumns
{
    /// <summary>Adds the columns of pending migrations for the length of a write. Call it in a transaction.</summary>
    public static async Task AddTemporarily(InterviewDb db, Func<Task> write)
    {
        var assembly = db.GetService<IMigrationsAssembly>();
        var columns = (await db.Database.GetPendingMigrationsAsync())
            .SelectMany(id => assembly.CreateMigration(assembly.Migrations[id], db.Database.ProviderName!).UpOperations)
            .OfType<AddColumnOperation>()
            .ToList();
        foreach (var command in db.GetService<IMigrationsSqlGenerator>().Generate(columns))
        {
            await command.ExecuteNonQueryAsync(db.GetService<IRelationalConnection>());
        }

        await write();
        await db.SaveChangesAsync();

        // EF Core would rebuild a SQLite table, which it can't do in a transaction.
        foreach (var sql in columns.Select(column => $"ALTER TABLE \"{column.Table}\" DROP COLUMN \"{column.Name}\""))
        {
            await db.Database.ExecuteSqlRawAsync(sql);
        }
    }
}
