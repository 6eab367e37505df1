using Interview.Data.Accounts;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups.Revocations;

/// <summary>Replays the entries of the operators' log that a backup lacks, and adds them to the restored log.</summary>
internal static class AccountRevocations
{
    public static async Task<List<Revocation>> Read(InterviewDb old)
    {
        var entries = await old.UserActions.OrderBy(entry => entry.Id).ToListAsync();
        return
        [
            .. entries.Where(entry => entry.Action != UserAction.Merge).Select(entry =>
                new Revocation($"the {entry.Action} action for user {entry.Subject}", db => Apply(db, entry))),
            .. await MergeRevocations.Read(old, entries),
        ];
    }

    public static async Task<bool> Apply(InterviewDb db, UserActionRow entry)
    {
        if (await db.UserActions.AnyAsync(row => row.Id == entry.Id))
        {
            return false;
        }

        // The deletion log repeats the deletion itself.
        if (entry.Action == UserAction.Delete)
        {
            db.UserActions.Add(entry);
            return false;
        }

        if (!await db.Accounts.AnyAsync(account => account.Id == entry.Subject))
        {
            if (entry.Action == UserAction.Block)
            {
                throw new InvalidOperationException("The account isn't in the backup, so they can sign up again.");
            }

            return false;
        }

        await UserActions.Apply(db, entry.Action, entry.Subject, entry.At);
        db.UserActions.Add(entry);
        return entry.Action is not (UserAction.Add or UserAction.Export or UserAction.ResetPassword);
    }
}
