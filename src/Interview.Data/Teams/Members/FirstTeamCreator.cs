using Interview.Data.Accounts;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Members;

/// <summary>Identifies who created the site's first team. Their teams get the reserved questions.</summary>
/// <remarks>
/// The team's audit log names them. Before any team is deleted, their ID is copied to the account log, so that no one
/// else becomes first. Both logs follow account merges.
/// </remarks>
internal static class FirstTeamCreator
{
    /// <summary>The subject of the entry in the account log. No account has this ID.</summary>
    private static readonly Guid LogSubject = Guid.AllBitsSet;

    /// <summary>Determines whether a user created the first team, or is creating it in this transaction.</summary>
    public static async Task<bool> Matches(InterviewDb db, Guid user)
    {
        var creator = await Find(db);
        if (creator is not null)
        {
            return creator == user;
        }

        // There's no row to lock yet, so a site-wide lock orders concurrent first teams.
        await db.LockMatches();
        creator = await Find(db);
        return creator is null || creator == user;
    }

    /// <summary>Copies the creator to the account log, once. Call this before deleting a team.</summary>
    public static async Task Preserve(InterviewDb db)
    {
        if (await FindOldestTeam(db) is { } team && await FindPreserved(db) is null)
        {
            await UserActs.WriteAuditEntry(db, UserAct.Add, LogSubject, await GetCreator(db, team.Id), team.CreatedAt);
        }
    }

    private static async Task<Guid?> Find(InterviewDb db)
    {
        // Read the team first: if it's deleted meanwhile, the account log has the entry.
        var team = await FindOldestTeam(db);
        Guid? creator = team is null ? null : await GetCreator(db, team.Id);
        return await FindPreserved(db) ?? creator;
    }

    private static Task<OrganizationRow?> FindOldestTeam(InterviewDb db) =>
        db.Organizations.Where(row => !row.LacksReservedQuestions).OrderBy(row => row.Id).FirstOrDefaultAsync();

    private static Task<Guid> GetCreator(InterviewDb db, Guid team) => db.AuditEntries
        .Where(row => row.OrganizationId == team && row.Act == TeamAction.CreatedOrganization)
        .Select(row => row.By)
        .FirstOrDefaultAsync();

    private static Task<Guid?> FindPreserved(InterviewDb db) =>
        db.UserActs.Where(row => row.Subject == LogSubject).Select(row => row.By).FirstOrDefaultAsync();
}
