using System.Collections.Immutable;
using Interview.Data.Accounts;
using Interview.Data.Backups;
using Interview.Data.Emails;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Operating;

/// <summary>Shares node and site status through the database. The queries are cheap enough to poll.</summary>
public sealed class SiteStates(
    ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts, SignIns signInStore, TimeProvider time)
{
    /// <summary>How often a node reports, unless it's the only one.</summary>
    public static readonly TimeSpan ReportInterval = TimeSpan.FromSeconds(10);

    /// <summary>How long a crashed node stays in the list.</summary>
    private static readonly TimeSpan NodeRetention = TimeSpan.FromHours(1);

    private static readonly TimeSpan WebhookIsLateAfter = TimeSpan.FromMinutes(5);


    /// <summary>Reads the current site state.</summary>
    public async Task<SiteState> Read(CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var before = time.GetNow();
        var now = await db.GetServerTime(cancel) ?? before;
        var after = time.GetUtcNow();
        var oldest = now - NodeRetention;
        var lateCutoff = after - WebhookIsLateAfter;
        var nodes = await db.Nodes.Where(row => row.SeenAt > oldest).OrderBy(row => row.Name).ToListAsync(cancel);
        return new SiteState
        {
            ClockAhead = EstimateClockAhead(before, after, databaseTime: now),
            Nodes = nodes.ConvertAll(row => new NodeReport(row.Id, row.Name, now - row.SeenAt, row.Figures)),
            Announcement = await db.Announcements.OrderByDescending(row => row.Id)
                .Select(row => new Announcement(row.Text, row.EndsAt)).FirstOrDefaultAsync(cancel),
            DelayedEmails = await EmailQueue.QueryDelayed(db, after).CountAsync(cancel),
            LateWebhooks =
                await db.Deliveries.CountAsync(row => row.DueAt != null && row.CreatedAt <= lateCutoff, cancel),
            LastBackup = await db.GetLastBackupTime(cancel),
            LastRestore = await RestoreLog.GetLastTime(db, cancel),
            CreatedAt = await db.DatabaseOrigins.MaxAsync(row => (DateTimeOffset?)row.CreatedAt, cancel),
            ConnectionLimit = db is PostgreSqlDb ? await ReadConnectionLimit(db, cancel) : null,
        };
    }

    /// <summary>Returns the IDs of all operators' active sign-ins.</summary>
    /// <param name="emails">The normalized operator emails from configuration. Only confirmed addresses count.</param>
    public async Task<ImmutableHashSet<Guid>> ListOperatorSignIns(
        IReadOnlyList<string> emails, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var unblocked = db.Accounts.Where(account => account.BlockedAt == null);
        var flaggedOperators = unblocked.Where(account => account.IsOperator).Select(account => account.Id);
        var configuredOperators = unblocked
            .Where(account => account.EmailConfirmed && emails.Contains(account.NormalizedEmail!))
            .Select(account => account.Id);
        var operators = await flaggedOperators.Union(configuredOperators).ToListAsync(cancel);
        var signInIds = ImmutableHashSet<Guid>.Empty;
        foreach (var account in operators)
        {
            var signIns = await signInStore.ListForAccount(account, cancel);
            signInIds = signInIds.Union(signIns.Select(signIn => signIn.Id));
        }

        return signInIds;
    }

    /// <summary>Determines whether a node is listed and no other is, so that no one reads its reports.</summary>
    public async Task<bool> IsOnlyNode(Guid node, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await db.Nodes.Select(row => row.Id).ToListAsync(cancel) is [var only] && only == node;
    }

    /// <summary>Saves a node's status report, and removes any stale process with the same name.</summary>
    public Task Report(Guid node, string name, string figures, CancellationToken cancel = default) =>
        transactions.Run(async db =>
        {
            var now = await db.GetServerTime(CancellationToken.None) ?? time.GetNow();
            var oldest = now - NodeRetention;
            var staleCutoff = now - (2 * ReportInterval);
            await db.Nodes
                .Where(row => row.Id == node || row.SeenAt <= oldest || (row.Name == name && row.SeenAt <= staleCutoff))
                .ExecuteDeleteAsync();
            db.Nodes.Add(new NodeRow { Id = node, Name = name, SeenAt = now, Figures = figures });
            return await db.SaveChangesAsync();
        }, cancel);

    /// <summary>Removes a node from the list on graceful shutdown.</summary>
    public Task Leave(Guid node, CancellationToken cancel = default) =>
        transactions.Run(db => db.Nodes.Where(row => row.Id == node).ExecuteDeleteAsync(), cancel);

    /// <summary>
    /// Returns the smallest offset that fits the readings: the database read its clock at some point between this
    /// node's two readings, however slow the query was.
    /// </summary>
    private static TimeSpan EstimateClockAhead(DateTimeOffset before, DateTimeOffset after, DateTimeOffset databaseTime)
    {
        if (before > databaseTime)
        {
            return before - databaseTime;
        }

        return after < databaseTime ? after - databaseTime : TimeSpan.Zero;
    }

    private static Task<int> ReadConnectionLimit(InterviewDb db, CancellationToken cancel) => db.Database
        .SqlQueryRaw<int>(
            """
            SELECT current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
                AS "Value"
            """)
        .SingleAsync(cancel);
}
