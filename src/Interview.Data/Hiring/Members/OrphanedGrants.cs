using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Webhooks;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Members;

/// <summary>Lets owners keep or withdraw the keys, links, and rules of former, demoted, or blocked members.</summary>
public sealed class OrphanedGrants(TeamAuthorizer authorizer)
{
    /// <summary>
    /// Lists the keys, links, webhooks, and rules that outlived their creator's role and need an owner's decision.
    /// </summary>
    public Task<IReadOnlyList<OrphanedGrant>?> ListForTeam(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<OrphanedGrant>>(
            user, teamId, TeamRight.Manage, async work => await ListUnresolved(work, cancel), cancel);

    /// <summary>Revokes the access that a former, demoted, or blocked member created.</summary>
    public Task<TeamOutcome> Withdraw(Guid user, Guid teamId, Guid member, CancellationToken cancel = default) =>
        authorizer.Write(
            user,
            teamId,
            TeamRight.Manage,
            work => ResolveAll(work, member, grant => grant.Kind switch
            {
                GrantKind.Key => ApiKeys.Withdraw(work, grant.Id),
                GrantKind.ReportLink => ReportLinks.Withdraw(work, grant.Id),
                GrantKind.Webhook => WebhookEndpoints.Remove(work, grant.Id),
                _ => JoinRules.Remove(work, grant.Id),
            }),
            cancel);

    /// <summary>Approves keeping the access that a former, demoted, or blocked member created.</summary>
    public Task<TeamOutcome> Keep(Guid user, Guid teamId, Guid member, CancellationToken cancel = default) =>
        authorizer.Write(
            user,
            teamId,
            TeamRight.Manage,
            work => ResolveAll(
                work, member, grant => work.WriteAuditEntry(TeamAction.KeptLeftover, grant.Id, $"{grant.Kind}")),
            cancel);

    private static async Task<TeamOutcome> ResolveAll(TeamContext work, Guid member, Func<OrphanedGrant, Task> decide)
    {
        var unresolved = await ListUnresolved(work, CancellationToken.None);
        var memberGrants = unresolved.FindAll(grant => grant.Maker.Id == member);
        foreach (var grant in memberGrants)
        {
            await decide(grant);
        }

        return memberGrants.Count > 0 ? TeamOutcome.Succeeded : TeamOutcome.NotFound;
    }

    /// <summary>
    /// Lists the grants that need a decision. An owner's decision counts only while they remain an owner, so no one
    /// can keep their own key for later.
    /// </summary>
    private static async Task<List<OrphanedGrant>> ListUnresolved(TeamContext work, CancellationToken cancel)
    {
        var roles = await work.Db.Members
            .Where(row => row.TeamId == work.TeamId)
            .Where(row => work.Db.Accounts.Any(account => account.Id == row.UserId && account.BlockedAt == null))
            .ToDictionaryAsync(row => row.UserId, row => row.Role, cancel);
        var kept = await work.Db.AuditEntries
            .Where(row => row.TeamId == work.TeamId && row.Action == TeamAction.KeptLeftover)
            .ToListAsync(cancel);
        var active = await ListActive(work, cancel);
        return active.FindAll(grant => IsOrphaned(grant) && !IsKeptByOwner(grant));

        bool IsOrphaned(OrphanedGrant grant)
        {
            var requiredRight = grant.Kind == GrantKind.ReportLink ? TeamRight.Curate : TeamRight.Manage;
            return !HasRight(grant.Maker.Id, requiredRight);
        }

        bool IsKeptByOwner(OrphanedGrant grant) =>
            kept.Exists(entry => entry.Subject == grant.Id && HasRight(entry.By, TeamRight.Manage));

        bool HasRight(Guid person, TeamRight right) => roles.TryGetValue(person, out var role) && role.Allows(right);
    }

    private static async Task<List<OrphanedGrant>> ListActive(TeamContext work, CancellationToken cancel)
    {
        var creators = await CreatorLookup.Load(work, cancel);
        var links = await ReportLinks.QueryForTeam(work).Where(row => row.ExpiresAt > work.Now).ToListAsync(cancel);
        return
        [
            .. await LoadGrants(GrantKind.Key, ApiKeys.QueryActive(work).Select(row => row.Id)),
            .. links.Select(link => new OrphanedGrant(link.Id, GrantKind.ReportLink, creators.GetCreator(link))),
            .. await LoadGrants(GrantKind.Webhook, WebhookEndpoints.QueryWebhooks(work).Select(row => row.Id)),
            .. await LoadGrants(GrantKind.JoinRule, JoinRules.QueryForTeam(work).Select(row => row.Id)),
        ];

        async Task<List<OrphanedGrant>> LoadGrants(GrantKind kind, IQueryable<Guid> ids) =>
            (await ids.ToListAsync(cancel)).ConvertAll(id => new OrphanedGrant(id, kind, creators.GetCreator(id)));
    }
}
