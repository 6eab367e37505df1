using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Accounts;

/// <summary>Who is signed in where.</summary>
public sealed class SignIns
{
    /// <summary>How often a browser's last-seen time is updated. Each update costs a write.</summary>
    private static readonly TimeSpan LastSeenInterval = TimeSpan.FromHours(1);

    /// <summary>A sign-in ends then, however often it is used: a stolen cookie does not work for ever.</summary>
    private static readonly TimeSpan Lifetime = TimeSpan.FromDays(90);

    private readonly ITransactionRunner _transactions;
    private readonly IDbContextFactory<InterviewDb> _contexts;
    private readonly TimeProvider _time;

    internal SignIns(ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts, TimeProvider time)
    {
        _transactions = transactions;
        _contexts = contexts;
        _time = time;
    }

    /// <summary>Notes a sign-in, and moves what the browser's visitor did so far into the account.</summary>
    /// <param name="account">Who signs in.</param>
    /// <param name="visitor">Who was there before, or null.</param>
    /// <param name="replaced">The sign-in that this one takes the place of, or null.</param>
    /// <param name="browser">The browser in plain words.</param>
    /// <returns>The id of the sign-in, for the cookie.</returns>
    public Task<Guid> Begin(
        Guid account, Guid? visitor, Guid? replaced, string browser, CancellationToken cancel = default) =>
        _transactions.Run(async db =>
        {
            var now = _time.GetNow();
            if (visitor is { } before && before != account)
            {
                await LearnerTables.Merge(db, before, account, now);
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
    /// Whether a cookie still says who is there. A visitor's does until the visitor is part of an account; that of an
    /// account does until its sign-in is ended, or 90 days old.
    /// </summary>
    public async Task<bool> Holds(Guid user, Guid? signIn, CancellationToken cancel = default)
    {
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        if (signIn is null)
        {
            return await db.Users.AnyAsync(
                row => row.Id == user && !db.Accounts.Any(account => account.Id == user), cancel);
        }

        var seen = await QueryActive(db, user)
            .Where(row => row.Id == signIn)
            .Select(row => (DateTimeOffset?)row.SeenAt)
            .SingleOrDefaultAsync(cancel);
        if (seen + LastSeenInterval <= _time.GetNow())
        {
            await UpdateLastSeen(user, signIn.Value, cancel);
        }

        return seen is not null;
    }

    /// <summary>Where somebody is signed in, the last used first.</summary>
    public async Task<IReadOnlyList<SignIn>> Of(Guid account, CancellationToken cancel = default)
    {
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        return await QueryActive(db, account)
            .OrderByDescending(row => row.SeenAt).ThenByDescending(row => row.Id)
            .Select(row => new SignIn(row.Id, row.Browser, row.At, row.SeenAt))
            .ToListAsync(cancel);
    }

    /// <summary>Ends one sign-in of an account.</summary>
    public Task End(Guid account, Guid signIn, CancellationToken cancel = default) => _transactions.Run(
        db => db.SignIns.Where(row => row.AccountId == account && row.Id == signIn).ExecuteDeleteAsync(), cancel);

    /// <summary>Deletes the sign-ins whose time is over.</summary>
    /// <returns>How many there were.</returns>
    public Task<int> DeleteExpired(CancellationToken cancel = default)
    {
        var ended = _time.GetNow() - Lifetime;
        return _transactions.Run(db => db.SignIns.Where(row => row.At <= ended).ExecuteDeleteAsync(), cancel);
    }

    /// <summary>An account's valid sign-ins. A blocked account has none.</summary>
    internal IQueryable<SignInRow> QueryActive(InterviewDb db, Guid account)
    {
        var ended = _time.GetNow() - Lifetime;
        return db.SignIns
            .Where(row => row.AccountId == account && row.At > ended)
            .Where(row => db.Accounts.Any(
                owner => owner.Id == account && owner.SecurityStamp == row.Stamp && owner.BlockedAt == null));
    }

    private static Task<int> UpdateAccountLastSeen(InterviewDb db, Guid account, DateTimeOffset now) =>
        db.Accounts.Where(row => row.Id == account)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.SeenAt, now));

    private Task<int> UpdateLastSeen(Guid account, Guid signIn, CancellationToken cancel) => _transactions.Run(
        async db =>
        {
            var now = _time.GetNow();
            await db.SignIns.Where(row => row.Id == signIn)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.SeenAt, now));
            return await UpdateAccountLastSeen(db, account, now);
        },
        cancel);
}
