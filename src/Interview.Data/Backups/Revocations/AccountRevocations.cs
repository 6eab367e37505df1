using Interview.Data.Accounts;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups.Revocations;

/// <summary>Replays the entries of the operators' log that a backup lacks, and adds them to the restored log.</summary>
internal static class AccountRevocations
{
    public static async Task<List<Revocation>> Read(InterviewDb old)
    {
        var entries = await old.UserActs.OrderBy(entry => entry.Id).ToListAsync();
        return
        [
            .. entries.Where(entry => entry.Act != UserAct.Merge).Select(entry =>
                new Revocation($"the {entry.Act} action for user {entry.Subject}", db => Apply(db, entry))),
            .. await MergeRevocations.Read(old, entries),
        ];
    }

    public static async Task<bool> Apply(InterviewDb db, UserActRow entry)
    {
        if (await db.UserActs.AnyAsync(row => row.Id == entry.Id))
        {
            return false;
        }

        // The deletion log repeats the deletion itself.
        if (entry.Act == UserAct.Delete)
        {
            db.UserActs.Add(entry);
            return false;
        }

        if (!await db.Accounts.AnyAsync(account => account.Id == entry.Subject))
        {
            if (entry.Act == UserAct.Block)
            {
                throw new InvalidOperationException("The account isn't in the backup, so they can sign up again.");
            }

            return false;
        }

        await UserActs.Apply(db, entry.Act, entry.Subject, entry.At);
        db.UserActs.Add(entry);
        return entry.Act is not (UserAct.Add or UserAct.Export or UserAct.ResetPassword);
    }
}
