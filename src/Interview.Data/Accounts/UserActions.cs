using System.Security.Cryptography;
using Interview.Data.Deletions;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Query;

namespace Interview.Data.Accounts;

/// <summary>Performs operator actions on accounts, and logs each action in the same transaction.</summary>
public sealed class UserActions(ITransactionRunner transactions, TimeProvider time)
{
    /// <summary>Creates an account with a confirmed address, and with no way to sign in yet.</summary>
    /// <param name="by">The operator; null for a command on the server.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    /// <returns>The account's ID.</returns>
    public Task<Result<Guid>> Add(string email, Guid? by, CancellationToken cancel = default) =>
        transactions.Run<Result<Guid>>(async db =>
        {
            var now = time.GetNow();
            var normalized = UserDirectory.NormalizeEmail(email);
            if (await db.Accounts.AnyAsync(account => account.NormalizedEmail == normalized))
            {
                return new AccountRefusal.EmailTaken();
            }

            var id = Guid.CreateVersion7(now);
            db.Users.Add(new UserRow { Id = id, CreatedAt = now });
            db.Accounts.Add(new Account
            {
                Id = id,
                Email = email,
                NormalizedEmail = normalized,
                EmailConfirmed = true,
                SecurityStamp = CreateStamp(),
                LockoutEnabled = true,
            });
            await WriteAuditEntry(db, UserAction.Add, id, by, now);
            return id;
        }, cancel);

    /// <summary>
    /// Performs and logs an action on an account. Exports and resets happen elsewhere and are only logged.
    /// </summary>
    /// <param name="by">The operator; null for a command on the server.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<Result<Done>> Perform(
        UserAction action, Guid account, Guid? by, CancellationToken cancel = default) =>
        transactions.Run<Result<Done>>(async db =>
        {
            await db.LockUser(account);
            var removesAccess = action is UserAction.Block or UserAction.Delete or UserAction.RemoveOperator;
            if (by == account && removesAccess)
            {
                return new AccountRefusal.SelfLockout();
            }

            if (FindRefusal(action, await db.Accounts.SingleOrDefaultAsync(row => row.Id == account)) is { } refusal)
            {
                return refusal;
            }

            // It isn't in Apply, which a restore repeats on an account that may have had another address.
            if (action == UserAction.ConfirmEmail)
            {
                await Update(db, account, row => row.SetProperty(user => user.EmailConfirmed, true));
            }

            var now = time.GetNow();
            await Apply(db, action, account, now);
            await WriteAuditEntry(db, action, account, by, now);
            return new Done();
        }, cancel);

    /// <summary>Applies an action without validating it or writing an audit entry.</summary>
    internal static Task Apply(InterviewDb db, UserAction action, Guid account, DateTimeOffset now) => action switch
    {
        UserAction.MakeOperator => Update(db, account, row => row.SetProperty(user => user.IsOperator, true)),
        UserAction.RemoveOperator => Update(db, account, row => row.SetProperty(user => user.IsOperator, false)),
        UserAction.Block => Block(db, account, now),
        UserAction.Unblock =>
            Update(db, account, row => row.SetProperty(user => user.BlockedAt, (DateTimeOffset?)null)),
        UserAction.SignOut => SignOut(db, account),
        UserAction.Delete => Delete(db, account, now),
        _ => Task.CompletedTask,
    };

    /// <summary>Updates an account so that a request that read it earlier can't undo the change.</summary>
    internal static Task Update(InterviewDb db, Guid account, Action<UpdateSettersBuilder<Account>> change)
    {
        var stamp = CreateStamp();
        return db.Accounts.Where(row => row.Id == account).ExecuteUpdateAsync(row =>
        {
            change(row);
            row.SetProperty(item => item.ConcurrencyStamp, stamp);
        });
    }

    /// <summary>Invalidates an account's sign-ins and emailed links.</summary>
    internal static Task SignOut(InterviewDb db, Guid account)
    {
        var stamp = CreateStamp();
        return Update(db, account, row => row.SetProperty(item => item.SecurityStamp, stamp));
    }

    internal static Task WriteAuditEntry(InterviewDb db, UserAction action, Guid account, Guid? by, DateTimeOffset now)
    {
        db.UserActions.Add(
            new UserActionRow { Id = Guid.CreateVersion7(now), At = now, By = by, Subject = account, Action = action });
        return db.SaveChangesAsync();
    }

    /// <summary>Withdraws a user's suspended keys and their applications, and deletes all of their data.</summary>
    internal static async Task WithdrawAndDelete(InterviewDb db, Guid user, DateTimeOffset now)
    {
        await SuspendedKeys.Withdraw(db, user, now);
        await CandidateApplications.Withdraw(db, user, now);
        await LearnerTables.Delete(db, user, now);
    }

    private static Refusal? FindRefusal(UserAction action, Account? account) => (action, account) switch
    {
        (_, null) => new Refusal.NotFound(),
        (UserAction.MakeOperator or UserAction.ConfirmEmail, { Email: null }) =>
            new AccountRefusal.NoEmail(account.Id),
        (UserAction.MakeOperator, { EmailConfirmed: false, Email: { } email }) =>
            new AccountRefusal.UnconfirmedEmail(email),
        _ => null,
    };

    private static async Task Block(InterviewDb db, Guid account, DateTimeOffset now)
    {
        await Update(db, account, row => row.SetProperty(item => item.BlockedAt, item => item.BlockedAt ?? now));
        await SignOut(db, account);
    }

    private static async Task Delete(InterviewDb db, Guid account, DateTimeOffset now)
    {
        await WithdrawAndDelete(db, account, now);
        await DeletionLog.Add(db, DeletionKind.User, account, now);
    }

    private static string CreateStamp() => RandomNumberGenerator.GetHexString(40);
}
