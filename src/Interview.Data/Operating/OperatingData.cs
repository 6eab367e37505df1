using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Operating;

/// <summary>Computes database statistics for operators. The queries are too expensive for automated polling.</summary>
public sealed class OperatingData(IDbContextFactory<InterviewDb> contexts, TimeProvider time)
{
    /// <summary>Computes the current database statistics.</summary>
    public async Task<DatabaseStatistics> Read(CancellationToken cancel = default)
    {
        var now = time.GetNow();
        var hourAgo = now.AddHours(-1);
        var dayAgo = now.AddDays(-1);
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var migrations = (await db.Database.GetAppliedMigrationsAsync(cancel)).ToList();
        var accounts = await db.Accounts.CountAsync(cancel);
        return new DatabaseStatistics
        {
            Bytes = await db.GetSizeBytes(cancel),
            Migrations = migrations.Count,
            LastMigration = migrations[^1],
            LastBackup = await db.GetLastBackupTime(cancel),
            Accounts = accounts,
            Visitors = await db.Users.CountAsync(cancel) - accounts,
            AnswersOfHour = await db.Attempts.CountAsync(answer => answer.At > hourAgo, cancel),
            AnswersOfDay = await db.Attempts.CountAsync(answer => answer.At > dayAgo, cancel),
            RunningSessions = await db.Sessions.CountAsync(
                session => session.StartedAt > dayAgo && session.FinishedAt == null
                    && (session.Deadline == null || session.Deadline > now),
                cancel),
            WaitingEmails = await db.Emails.CountAsync(cancel),
            LateDeliveries = await db.Deliveries.CountAsync(
                delivery => delivery.Tries > 0 && delivery.DueAt != null, cancel),
            LostDeliveries = await db.Deliveries.CountAsync(
                delivery => delivery.DueAt == null && delivery.DeliveredAt == null, cancel),
        };
    }
}
