using Interview.Data.Teams.Keys;
using Interview.Data.Teams.Reports;
using Interview.Data.Teams.Webhooks;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Members;

/// <summary>Lets owners keep or withdraw the keys, links, and rules of former, demoted, or blocked members.</summary>
public sealed class Leftovers
{
    private readonly TeamAuthorizer _authorizer;

    internal Leftovers(TeamAuthorizer authorizer)
    {
        _authorizer = authorizer;
    }

    /// <summary>
    /// Lists the keys, links, webhooks, and rules that outlived their creator's role and need an owner's decision.
    /// </summary>
    public Task<IReadOnlyList<Leftover>?> ListForTeam(
        Guid user, Guid organization, CancellationToken cancel = default) =>
        _authorizer.Read<IReadOnlyList<Leftover>>(
            user, organization, TeamRight.Manage, async work => await ListUnresolved(work, cancel), cancel);

    /// <summary>Revokes the access that a former, demoted, or blocked member created.</summary>
    public Task<TeamOutcome> Withdraw(Guid user, Guid organization, Guid member, CancellationToken cancel = default) =>
        _authorizer.Write(
            user,
            organization,
            TeamRight.Manage,
            work => ResolveAll(work, member, leftover => leftover.Kind switch
            {
                LeftoverKind.Key => ApiKeys.Withdraw(work, leftover.Id),
                LeftoverKind.ReportLink => ReportLinks.Withdraw(work, leftover.Id),
                LeftoverKind.Webhook => WebhookEndpoints.Remove(work, leftover.Id),
                _ => JoinRules.Remove(work, leftover.Id),
            }),
            cancel);

    /// <summary>Approves keeping the access that a former, demoted, or blocked member created.</summary>
    public Task<TeamOutcome> Keep(Guid user, Guid organization, Guid member, CancellationToken cancel = default) =>
        _authorizer.Write(
            user,
            organization,
            TeamRight.Manage,
            work => ResolveAll(
                work, member, leftover => work.WriteAuditEntry(TeamAct.KeptLeftover, leftover.Id, $"{leftover.Kind}")),
            cancel);

    private static async Task<TeamOutcome> ResolveAll(TeamContext work, Guid member, Func<Leftover, Task> decide)
    {
        var unresolved = await ListUnresolved(work, CancellationToken.None);
        var theirs = unresolved.FindAll(leftover => leftover.Maker.Id == member);
        foreach (var leftover in theirs)
        {
            await decide(leftover);
        }

        return theirs.Count > 0 ? TeamOutcome.Succeeded : TeamOutcome.NotFound;
    }

    /// <summary>
    /// Lists the leftovers that need a decision. An owner's decision counts only while they remain an owner, so no one
    /// can keep their own key for later.
    /// </summary>
    private static async Task<List<Leftover>> ListUnresolved(TeamContext work, CancellationToken cancel)
    {
        var roles = await work.Db.Members
            .Where(row => row.OrganizationId == work.Organization)
            .Where(row => work.Db.Accounts.Any(account => account.Id == row.UserId && account.BlockedAt == null))
            .ToDictionaryAsync(row => row.UserId, row => row.Role, cancel);
        var kept = await work.Db.AuditEntries
            .Where(row => row.OrganizationId == work.Organization && row.Act == TeamAct.KeptLeftover)
            .ToListAsync(cancel);
        return (await ListActive(work, cancel)).FindAll(leftover =>
            !HasRight(leftover.Maker.Id, leftover.Kind == LeftoverKind.ReportLink ? TeamRight.Curate : TeamRight.Manage)
            && !kept.Exists(entry => entry.Subject == leftover.Id && HasRight(entry.By, TeamRight.Manage)));

        bool HasRight(Guid person, TeamRight right) => roles.TryGetValue(person, out var role) && role.Allows(right);
    }

    private static async Task<List<Leftover>> ListActive(TeamContext work, CancellationToken cancel)
    {
        var makers = await CreatorLookup.Load(work, cancel);
        var links = await ReportLinks.QueryForTeam(work).Where(row => row.ExpiresAt > work.Now).ToListAsync(cancel);
        return
        [
            .. await LoadLeftovers(LeftoverKind.Key, ApiKeys.QueryActive(work).Select(row => row.Id)),
            .. links.Select(link => new Leftover(link.Id, LeftoverKind.ReportLink, makers.GetCreator(link))),
            .. await LoadLeftovers(LeftoverKind.Webhook, WebhookEndpoints.QueryWebhooks(work).Select(row => row.Id)),
            .. await LoadLeftovers(LeftoverKind.JoinRule, JoinRules.QueryForTeam(work).Select(row => row.Id)),
        ];

        async Task<List<Leftover>> LoadLeftovers(LeftoverKind kind, IQueryable<Guid> ids) =>
            (await ids.ToListAsync(cancel)).ConvertAll(id => new Leftover(id, kind, makers.GetCreator(id)));
    }
}
