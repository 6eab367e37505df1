using Interview.Data.Hiring.Members;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Accounts;

/// <summary>Merges two accounts that belong to the same person.</summary>
public sealed class AccountMerges(ITransactionRunner transactions, SignIns signIns, TimeProvider time)
{
    /// <summary>
    /// Moves all data from one account into another, and signs both out everywhere. For single values, such as the
    /// email address, password, or settings, the kept account's value wins if it has one.
    /// </summary>
    /// <param name="kept">The account to keep, and one of its sign-ins.</param>
    /// <param name="other">The account to delete, and one of its sign-ins.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<Result<Done>> Merge(
        (Guid Account, Guid SignIn) kept, (Guid Account, Guid SignIn) other, CancellationToken cancel = default) =>
        transactions.Run<Result<Done>>(async db =>
        {
            var to = kept.Account;
            var from = other.Account;
            foreach (var account in new[] { to, from }.Order())
            {
                await db.LockUser(account);
            }

            if (to == from)
            {
                return new AccountRefusal.SameAccount();
            }

            if (!await signIns.QueryActive(db, to).AnyAsync(row => row.Id == kept.SignIn)
                || !await signIns.QueryActive(db, from).AnyAsync(row => row.Id == other.SignIn))
            {
                return new AccountRefusal.NotSignedIn();
            }

            var both = await db.Accounts.Where(row => row.Id == to || row.Id == from).ToDictionaryAsync(row => row.Id);
            var now = time.GetNow();
            await MoveRowsAndDelete(db, both[from], both[to], now);
            await CopyMissingData(db, both[from], both[to]);
            await UserActions.SignOut(db, to);
            await UserActions.WriteAuditEntry(db, UserAction.Merge, account: to, by: to, now);
            await MergeLog.AddFormerId(db, to, from, now);
            return new Done();
        }, cancel);

    /// <summary>Moves the rows of the account being merged away, then deletes it.</summary>
    private static async Task MoveRowsAndDelete(InterviewDb db, Account other, Account kept, DateTimeOffset now)
    {
        var from = other.Id;
        var to = kept.Id;
        var accountLosingTokens = InheritsAuthenticator(other, kept) ? to : from;
        await db.Set<IdentityUserToken<Guid>>().Where(row => row.UserId == accountLosingTokens).ExecuteDeleteAsync();
        await db.SignIns.Where(row => row.AccountId == from || row.AccountId == to).ExecuteDeleteAsync();
        await db.Emails.Where(row => row.AccountId == from)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.AccountId, to));
        await db.UserActions.Where(row => row.Subject == from)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Subject, to));
        await db.UserActions.Where(row => row.By == from)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.By, to));
        await MemberMerge.Move(db, from, to);
        await LearnerMerge.MoveRows(db, from, to, now);
        await db.Accounts.Where(row => row.Id == from).ExecuteDeleteAsync();
        await db.Users.Where(row => row.Id == from).ExecuteDeleteAsync();
    }

    /// <summary>Copies to the surviving account whatever only the other one had.</summary>
    private static Task CopyMissingData(InterviewDb db, Account other, Account kept)
    {
        var isOnlyOtherConfirmed = !kept.EmailConfirmed && other.EmailConfirmed;
        var emailOwner = kept.Email is null || isOnlyOtherConfirmed ? other : kept;
        return UserActions.Update(db, kept.Id, row => row
            .SetProperty(account => account.Email, emailOwner.Email)
            .SetProperty(account => account.NormalizedEmail, emailOwner.NormalizedEmail)
            .SetProperty(account => account.EmailConfirmed, emailOwner.EmailConfirmed)
            .SetProperty(account => account.PasswordHash, kept.PasswordHash ?? other.PasswordHash)
            .SetProperty(account => account.TwoFactorEnabled, kept.TwoFactorEnabled || other.TwoFactorEnabled)
            .SetProperty(account => account.IsOperator, kept.IsOperator || other.IsOperator));
    }

    private static bool InheritsAuthenticator(Account other, Account kept) =>
        other.TwoFactorEnabled && !kept.TwoFactorEnabled;
}
