using Interview.Data.Accounts;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups.Revocations;

/// <summary>Replays the entries of the operators' log that a backup lacks, and keeps them as receipts.</summary>
internal static class AccountRevocations
{
    public static async Task<List<Revocation>> Read(InterviewDb old)
    {
        var teams = await old.Organizations.Select(team => team.Id).ToHashSetAsync();
        var entries = await old.UserActs.OrderBy(entry => entry.Id).ToListAsync();
        return
        [
            .. entries.Where(entry => entry.Act != UserAct.Merge).Select(entry =>
                new Revocation($"the {entry.Act} action for user {entry.Subject}", db => Apply(db, entry, teams))),
            .. await MergeRevocations.Read(old, entries, teams),
        ];
    }

    public static async Task<bool> Apply(InterviewDb db, UserActRow entry, HashSet<Guid> survivingTeams)
    {
        if (await db.UserActs.AnyAsync(row => row.Id == entry.Id))
        {
            return false;
        }

        if (entry.Act == UserAct.Delete)
        {
            await EnsureNoTeamIsLost(db, entry.Subject, survivingTeams);
        }
        else if (!await db.Accounts.AnyAsync(account => account.Id == entry.Subject))
        {
            return entry.Act == UserAct.Block
                ? throw new InvalidOperationException("The account isn't in the backup, so they can sign up again.")
                : false;
        }

        await UserActs.Apply(db, entry.Act, entry.Subject, entry.At);
        db.UserActs.Add(entry);
        return entry.Act is not (UserAct.Add or UserAct.Export or UserAct.ResetPassword);
    }

    /// <summary>
    /// Throws if deleting the user would delete a surviving team. A team may have passed to a member whose account is
    /// newer than the backup.
    /// </summary>
    private static async Task EnsureNoTeamIsLost(InterviewDb db, Guid userId, HashSet<Guid> survivingTeams)
    {
        var teamsWithoutOthers = await db.Members
            .Where(member => member.UserId == userId)
            .Select(member => member.OrganizationId)
            .Where(team => !db.Members.Any(other => other.OrganizationId == team && other.UserId != userId))
            .ToListAsync();
        if (survivingTeams.Overlaps(teamsWithoutOthers))
        {
            throw new InvalidOperationException("In the backup, they're the only member of a team that's in use.");
        }
    }
}
