using Interview.Data.Deletions;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Drafts;

/// <summary>Determines whether an autosave was refused because of a deletion, which its browser repeats.</summary>
public sealed class DeletedSubjects(ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts)
{
    /// <summary>Determines whether a user was deleted on request.</summary>
    public async Task<bool> IsUserDeleted(Guid user, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await db.Deletions.AnyAsync(row => row.Subject == user && row.Kind == DeletionKind.User, cancel);
    }

    /// <summary>Determines whether a quiz, an exam, or a candidate's attempt is gone.</summary>
    public async Task<bool> IsSessionDeleted(Guid session, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return !await db.Sessions.AnyAsync(row => row.Id == session, cancel);
    }

    /// <summary>Determines whether a mock interview is gone.</summary>
    public async Task<bool> IsMockDeleted(Guid mock, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return !await db.MockSessions.AnyAsync(row => row.Id == mock, cancel);
    }

    /// <summary>Determines whether what a form is about is gone, or belongs to a team that the user has left.</summary>
    public Task<bool> IsFormDeleted(Guid user, string name, CancellationToken cancel = default) =>
        transactions.Run(async db => !await DraftSubjects.TryLock(db, user, name), cancel);
}
