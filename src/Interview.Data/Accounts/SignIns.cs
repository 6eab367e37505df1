using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Accounts;

/// <summary>Tracks each account's signed-in browser sessions.</summary>
public sealed class SignIns(ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts, TimeProvider time)
{
    /// <summary>How often a browser's last-seen time is updated. Each update costs a write.</summary>
    private static readonly TimeSpan LastSeenInterval = TimeSpan.FromHours(1);

    /// <summary>The absolute lifetime of a sign-in, so that a stolen cookie eventually expires.</summary>
    private static readonly TimeSpan Lifetime = TimeSpan.FromDays(90);

    /// <summary>Records a sign-in, and merges the browser's visitor data into the account.</summary>
    /// <param name="visitor">The browser's previous user, if any.</param>
    /// <param name="replaced">The sign-in to replace, if any.</param>
    /// <param name="browser">A readable description of the browser.</param>
    /// <returns>The id of the sign-in, for the cookie.</returns>
    public Task<Guid> Begin(
        Guid account, Guid? visitor, Guid? replaced, string browser, CancellationToken cancel = default) =>
        transactions.Run(async db =>
        {
            var now = time.GetNow();
            if (visitor is { } visitorId && visitorId != account)
            {
                await LearnerMerge.MergeVisitor(db, visitorId, account, now);
            }

            var stamp = await db.Accounts
                .Where(row => row.Id == account).Select(row => row.SecurityStamp!).SingleAsync();
            await db.SignIns
                .Where(row => row.AccountId == account)
                .Where(row => row.Stamp != stamp || row.Id == replaced || row.At <= now - Lifetime)
                .ExecuteDeleteAsync();
            var signIn = new SignInRow
            {
                Id = Guid.CreateVersion7(now),
                AccountId = account,
                Stamp = stamp,
                Browser = browser,
                At = now,
                SeenAt = now,
            };
            db.SignIns.Add(signIn);
            await UpdateAccountLastSeen(db, account, now);
            await db.SaveChangesAsync();
            return signIn.Id;
        }, cancel);

    /// <summary>
    /// Determines whether a cookie is still valid. A visitor's is valid until the visitor becomes part of an account;
    /// an account's is valid until its sign-in is ended or 90 days old.
    /// </summary>
    public async Task<bool> IsValid(Guid user, Guid? signIn, CancellationToken cancel = default)
    {
        if (signIn is { } id)
        {
            return await FindRenewalTime(user, id, cancel) is not null;
        }

        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await db.Users.AnyAsync(
            row => row.Id == user && !db.Accounts.Any(account => account.Id == user), cancel);
    }

    /// <summary>
    /// Returns when a sign-in began or was last renewed, or null if it isn't valid. This counts as a use of it.
    /// </summary>
    public async Task<DateTimeOffset?> FindRenewalTime(Guid account, Guid signIn, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var found = await QueryActive(db, account)
            .Where(row => row.Id == signIn)
            .Select(row => new { row.SeenAt, RenewedAt = row.RenewedAt ?? row.At })
            .SingleOrDefaultAsync(cancel);
        if (found is not null && found.SeenAt + LastSeenInterval <= time.GetNow())
        {
            await UpdateLastSeen(account, signIn, cancel);
        }

        return found?.RenewedAt;
    }

    /// <summary>Records when the company's provider confirmed a sign-in. It still ends after 90 days.</summary>
    public Task SetRenewalTime(Guid signIn, DateTimeOffset renewedAt, CancellationToken cancel = default) =>
        transactions.Run(
            db => db.SignIns.Where(row => row.Id == signIn)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.RenewedAt, renewedAt)),
            cancel);

    /// <summary>Lists an account's active sign-ins, most recently used first.</summary>
    public async Task<IReadOnlyList<SignIn>> ListForAccount(Guid account, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await QueryActive(db, account)
            .OrderByDescending(row => row.SeenAt).ThenByDescending(row => row.Id)
            .Select(row => new SignIn(row.Id, row.Browser, row.At, row.SeenAt))
            .ToListAsync(cancel);
    }

    /// <summary>Ends one sign-in of an account.</summary>
    public Task End(Guid account, Guid signIn, CancellationToken cancel = default) => transactions.Run(
        db => db.SignIns.Where(row => row.AccountId == account && row.Id == signIn).ExecuteDeleteAsync(), cancel);

    /// <summary>Deletes expired sign-ins.</summary>
    /// <returns>The number of sign-ins deleted.</returns>
    public Task<int> DeleteExpired(CancellationToken cancel = default)
    {
        var cutoff = time.GetNow() - Lifetime;
        return transactions.Run(db => db.SignIns.Where(row => row.At <= cutoff).ExecuteDeleteAsync(), cancel);
    }

    /// <summary>Queries an account's valid sign-ins. A blocked account has none.</summary>
    internal IQueryable<SignInRow> QueryActive(InterviewDb db, Guid account)
    {
        var cutoff = time.GetNow() - Lifetime;
        return db.SignIns
            .Where(row => row.AccountId == account && row.At > cutoff)
            .Where(row => db.Accounts.Any(
                owner => owner.Id == account && owner.SecurityStamp == row.Stamp && owner.BlockedAt == null));
    }

    private static Task<int> UpdateAccountLastSeen(InterviewDb db, Guid account, DateTimeOffset now) =>
        db.Accounts.Where(row => row.Id == account)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.SeenAt, now));

    private Task<int> UpdateLastSeen(Guid account, Guid signIn, CancellationToken cancel) => transactions.Run(
        async db =>
        {
            var now = time.GetNow();
            await db.SignIns.Where(row => row.Id == signIn)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.SeenAt, now));
            return await UpdateAccountLastSeen(db, account, now);
        },
        cancel);
}
