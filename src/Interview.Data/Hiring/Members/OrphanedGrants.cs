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
            user, teamId, TeamRight.Manage, async context => await ListUnresolved(context, cancel), cancel);

    /// <summary>Revokes the access that a former, demoted, or blocked member created.</summary>
    public Task<Result<Done>> Withdraw(Guid user, Guid teamId, Guid member, CancellationToken cancel = default) =>
        authorizer.Write(
            user,
            teamId,
            TeamRight.Manage,
            context => ResolveAll(context, member, grant => grant.Kind switch
            {
                GrantKind.Key => ApiKeys.Withdraw(context, grant.Id),
                GrantKind.ReportLink => ReportLinks.Withdraw(context, grant.Id),
                GrantKind.Webhook => WebhookEndpoints.Remove(context, grant.Id),
                _ => JoinRules.Remove(context, grant.Id),
            }),
            cancel);

    /// <summary>Approves keeping the access that a former, demoted, or blocked member created.</summary>
    public Task<Result<Done>> Keep(Guid user, Guid teamId, Guid member, CancellationToken cancel = default) =>
        authorizer.Write(
            user,
            teamId,
            TeamRight.Manage,
            context => ResolveAll(
                context, member, grant => context.WriteAuditEntry(TeamAction.KeptLeftover, grant.Id, $"{grant.Kind}")),
            cancel);

    private static async Task<Result<Done>> ResolveAll(
        TeamContext context, Guid member, Func<OrphanedGrant, Task> decide)
    {
        var unresolved = await ListUnresolved(context, CancellationToken.None);
        var memberGrants = unresolved.FindAll(grant => grant.Maker.Id == member);
        foreach (var grant in memberGrants)
        {
            await decide(grant);
        }

        return memberGrants.Count > 0 ? new Done() : new Refusal.NotFound();
    }

    /// <summary>
    /// Lists the grants that need a decision. An owner's decision counts only while they remain an owner, so no one
    /// can keep their own key for later.
    /// </summary>
    private static async Task<List<OrphanedGrant>> ListUnresolved(TeamContext context, CancellationToken cancel)
    {
        var roles = await context.Db.Members
            .Where(row => row.TeamId == context.TeamId)
            .Where(row => context.Db.Accounts.Any(account => account.Id == row.UserId && account.BlockedAt == null))
            .ToDictionaryAsync(row => row.UserId, row => row.Role, cancel);
        var kept = await context.Db.AuditEntries
            .Where(row => row.TeamId == context.TeamId && row.Action == TeamAction.KeptLeftover)
            .ToListAsync(cancel);
        var active = await ListActive(context, cancel);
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

    private static async Task<List<OrphanedGrant>> ListActive(TeamContext context, CancellationToken cancel)
    {
        var creators = await CreatorLookup.Load(context, cancel);
        var links = await ReportLinks.QueryForTeam(context).Where(row => row.ExpiresAt > context.Now)
            .ToListAsync(cancel);
        return
        [
            .. await LoadGrants(GrantKind.Key, ApiKeys.QueryActive(context).Select(row => row.Id)),
            .. links.Select(link => new OrphanedGrant(link.Id, GrantKind.ReportLink, creators.GetCreator(link))),
            .. await LoadGrants(GrantKind.Webhook, WebhookEndpoints.QueryWebhooks(context).Select(row => row.Id)),
            .. await LoadGrants(GrantKind.JoinRule, JoinRules.QueryForTeam(context).Select(row => row.Id)),
        ];

        async Task<List<OrphanedGrant>> LoadGrants(GrantKind kind, IQueryable<Guid> ids) =>
            (await ids.ToListAsync(cancel)).ConvertAll(id => new OrphanedGrant(id, kind, creators.GetCreator(id)));
    }
}
