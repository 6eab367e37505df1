using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.EntityFrameworkCore.Migrations.Operations;
using Microsoft.EntityFrameworkCore.Storage;

namespace Interview.Data.Backups.Revocations;

/// <summary>Lets this release's queries run on an earlier release's backup, without upgrading it.</summary>
internal static class PendingSchema
{
    /// <summary>
    /// Adds the tables and columns of pending migrations for the length of a write. Call it in a transaction.
    /// </summary>
    public static async Task AddTemporarily(InterviewDb db, Func<Task> write)
    {
        var assembly = db.GetService<IMigrationsAssembly>();
        var additions = (await db.Database.GetPendingMigrationsAsync())
            .SelectMany(id => assembly.CreateMigration(assembly.Migrations[id], db.Database.ProviderName!).UpOperations)
            .Where(operation => operation is CreateTableOperation or AddColumnOperation)
            .ToList();
        foreach (var command in db.GetService<IMigrationsSqlGenerator>().Generate(additions))
        {
            await command.ExecuteNonQueryAsync(db.GetService<IRelationalConnection>());
        }

        await write();
        await db.SaveChangesAsync();

        additions.Reverse();
        foreach (var sql in additions.Select(GetDropSql))
        {
            await db.Database.ExecuteSqlRawAsync(sql);
        }
    }

    private static string GetDropSql(MigrationOperation addition)
    {
        if (addition is AddColumnOperation column)
        {
            return $"ALTER TABLE \"{column.Table}\" DROP COLUMN \"{column.Name}\"";
        }

        return $"DROP TABLE \"{((CreateTableOperation)addition).Name}\"";
    }
}
