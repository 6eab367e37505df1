using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Visitors;

/// <summary>
/// Creates user rows for learners without an account, so their progress can be saved and later merged.
/// </summary>
public sealed class VisitorAccounts
{
    private readonly ITransactionRunner _transactions;
    private readonly IDbContextFactory<InterviewDb> _contexts;
    private readonly TimeProvider _time;

    internal VisitorAccounts(
        ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts, TimeProvider time)
    {
        _transactions = transactions;
        _contexts = contexts;
        _time = time;
    }

    /// <summary>Creates a visitor, and returns the ID to store in the cookie.</summary>
    public Task<Guid> Create(CancellationToken cancel = default) => _transactions.Run(Add, cancel);

    /// <summary>Determines whether there is a visitor with this id.</summary>
    public async Task<bool> Exists(Guid id, CancellationToken cancel = default)
    {
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        return await db.Users.AnyAsync(user => user.Id == id, cancel);
    }

    /// <summary>Checks that the database is writable by adding and deleting a visitor. Throws if it isn't.</summary>
    public Task CheckWritable(CancellationToken cancel = default) => _transactions.Run(
        async db =>
        {
            var id = await Add(db);
            return await db.Users.Where(user => user.Id == id).ExecuteDeleteAsync();
        },
        cancel);

    private async Task<Guid> Add(InterviewDb db)
    {
        var now = _time.GetNow();
        var user = new UserRow { Id = Guid.CreateVersion7(now), CreatedAt = now };
        db.Users.Add(user);
        await db.SaveChangesAsync();
        return user.Id;
    }
}
