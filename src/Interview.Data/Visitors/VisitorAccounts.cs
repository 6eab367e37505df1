using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Visitors;

/// <summary>
/// Creates user rows for learners without an account, so their progress can be saved and later merged.
/// </summary>
public sealed class VisitorAccounts(
    ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts, TimeProvider time)
{
    /// <summary>Creates a visitor, and returns the ID to store in the cookie.</summary>
    public Task<Guid> Create(CancellationToken cancel = default) => transactions.Run(Add, cancel);

    /// <summary>Creates a visitor under the ID that a browser already has, unless that ID was retired here.</summary>
    /// <returns>The ID to store in the cookie.</returns>
    public Task<Guid> CreateWithId(Guid id, CancellationToken cancel = default) => transactions.Run(
        async db =>
        {
            var isRetired = await db.Accounts.AnyAsync(account => account.Id == id)
                || await db.Deletions.AnyAsync(deletion => deletion.Subject == id)
                || await db.UserActions.AnyAsync(entry => entry.Subject == id || entry.By == id);
            if (isRetired)
            {
                return await Add(db);
            }

            // Another tab or node may have been first.
            return await db.Users.AnyAsync(user => user.Id == id) ? id : await Insert(db, id);
        },
        cancel);

    /// <summary>Determines whether there is a visitor with this id.</summary>
    public async Task<bool> Exists(Guid id, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await db.Users.AnyAsync(user => user.Id == id, cancel);
    }

    private Task<Guid> Add(InterviewDb db) => Insert(db, Guid.CreateVersion7(time.GetNow()));

    private async Task<Guid> Insert(InterviewDb db, Guid id)
    {
        db.Users.Add(new UserRow { Id = id, CreatedAt = time.GetNow() });
        await db.SaveChangesAsync();
        return id;
    }
}
