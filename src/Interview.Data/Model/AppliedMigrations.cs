using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Model;

/// <summary>Tells what a database supports, for code that runs on backups without upgrading them.</summary>
internal static class AppliedMigrations
{
    /// <summary>Determines whether a database has at least the given data format. It works from format 4 on.</summary>
    public static async Task<bool> HasDataFormat(this InterviewDb db, int format)
    {
        var suffix = FormattableString.Invariant($"_Format{format}");
        var applied = await db.Database.GetAppliedMigrationsAsync();
        return applied.Any(migration => migration.EndsWith(suffix, StringComparison.Ordinal));
    }
}
