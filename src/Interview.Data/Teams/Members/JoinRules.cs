using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Members;

/// <summary>Lets people join an organization by signing in with their company's provider.</summary>
/// <remarks>
/// Only somebody who has signed in there with an address of the same domain can set a rule for it: nobody claims the
/// domain of another company.
/// </remarks>
public sealed class JoinRules
{
    private readonly ITransactionRunner _transactions;
    private readonly TimeProvider _time;
    private readonly TeamAuthorizer _authorizer;

    internal JoinRules(ITransactionRunner transactions, TimeProvider time, TeamAuthorizer authorizer)
    {
        (_transactions, _time, _authorizer) = (transactions, time, authorizer);
    }

    /// <summary>The rules of an organization, the oldest first.</summary>
    public Task<IReadOnlyList<JoinRule>?> Of(Guid user, Guid organization, CancellationToken cancel = default) =>
        _authorizer.Read<IReadOnlyList<JoinRule>>(user, organization, TeamRight.Manage, async work =>
            await QueryForTeam(work)
                .OrderBy(row => row.Id)
                .Select(row => new JoinRule(row.Id, new CompanySignIn(row.Provider, row.Domain), row.Role))
                .ToListAsync(cancel), cancel);

    /// <summary>For which companies this owner can set a rule.</summary>
    public Task<IReadOnlyList<CompanySignIn>?> Offers(
        Guid user, Guid organization, CancellationToken cancel = default) =>
        _authorizer.Read<IReadOnlyList<CompanySignIn>>(user, organization, TeamRight.Manage, async work =>
        {
            var known = await work.Db.SignIns
                .Where(row => row.AccountId == user && row.Provider != null && row.Domain != null)
                .Select(row => new { row.Provider, row.Domain })
                .Distinct()
                .ToListAsync(cancel);
            return
            [
                .. known.Select(item => new CompanySignIn(item.Provider!, item.Domain!))
                    .OrderBy(signIn => signIn.Domain, StringComparer.Ordinal)
                    .ThenBy(signIn => signIn.Provider, StringComparer.Ordinal),
            ];
        }, cancel);

    /// <summary>Sets a rule, in the place of an earlier one for the same company.</summary>
    /// <param name="user">Who sets it.</param>
    /// <param name="organization">Whom people join.</param>
    /// <param name="company">One of <see cref="Offers"/>.</param>
    /// <param name="role">What they become: anything but an owner.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<bool> Set(
        Guid user, Guid organization, CompanySignIn company, TeamRole role, CancellationToken cancel = default) =>
        _authorizer.Write(user, organization, TeamRight.Manage, async work =>
        {
            var (provider, domain) = company;
            if (!Enum.IsDefined(role)
                || role == TeamRole.Owner
                || !await work.Db.SignIns.AnyAsync(
                    row => row.AccountId == user && row.Provider == provider && row.Domain == domain))
            {
                return false;
            }

            await work.Lock();
            await QueryForTeam(work)
                .Where(row => row.Provider == provider && row.Domain == domain)
                .ExecuteDeleteAsync();
            var rule = new JoinRuleRow
            {
                Id = Guid.CreateVersion7(work.Now),
                OrganizationId = organization,
                Provider = provider,
                Domain = domain,
                Role = role,
            };
            work.Db.JoinRules.Add(rule);
            return await work.WriteAuditEntry(TeamAct.SetJoinRule, rule.Id, domain);
        }, cancel);

    /// <summary>Removes a rule; those who have joined by it stay.</summary>
    public Task<bool> Remove(Guid user, Guid organization, Guid rule, CancellationToken cancel = default) =>
        _authorizer.Write(user, organization, TeamRight.Manage, work => Remove(work, rule), cancel);

    /// <summary>Notes with which company somebody has signed in, and lets them join where a rule says so.</summary>
    /// <param name="signIn">The sign-in, as <see cref="Accounts.SignIns.Begin"/> gives it.</param>
    /// <param name="provider">The name of the provider in the settings.</param>
    /// <param name="key">What identifies the person there.</param>
    /// <param name="email">The address that the provider has verified, or null.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    /// <returns>How many organizations they have joined.</returns>
    public Task<int> Apply(
        Guid signIn, string provider, string key, string? email, CancellationToken cancel = default) =>
        _transactions.Run(async db =>
        {
            // What a provider said about one account says nothing about another.
            var logins = db.Set<IdentityUserLogin<Guid>>()
                .Where(login => login.LoginProvider == provider && login.ProviderKey == key);
            var account = await db.SignIns
                .Where(row => row.Id == signIn && logins.Any(login => login.UserId == row.AccountId))
                .Select(row => (Guid?)row.AccountId)
                .SingleOrDefaultAsync();
            if (account is not { } user || CompanyDomain.Find(email) is not { } domain)
            {
                return 0;
            }

            await db.SignIns.Where(row => row.Id == signIn).ExecuteUpdateAsync(rows => rows
                .SetProperty(row => row.Provider, provider)
                .SetProperty(row => row.Domain, domain));
            var joined = 0;
            foreach (var rule in await db.JoinRules
                .Where(row => row.Provider == provider && row.Domain == domain)
                .OrderBy(row => row.OrganizationId)
                .ToListAsync())
            {
                joined += await Join(db, user, rule, _time.GetNow()) ? 1 : 0;
            }

            return joined;
        }, cancel);

    /// <summary>Whoever was removed, or has left, comes back by an invitation only.</summary>
    private static async Task<bool> Join(InterviewDb db, Guid user, JoinRuleRow rule, DateTimeOffset now)
    {
        var organization = rule.OrganizationId;
        await TeamContext.Lock(db, organization);
        if (await db.Members.AnyAsync(row => row.OrganizationId == organization && row.UserId == user)
            || await db.AuditEntries.AnyAsync(row =>
                row.OrganizationId == organization && row.Act == TeamAct.RemovedMember && row.Subject == user))
        {
            return false;
        }

        db.Members.Add(Organizations.CreateMemberRow(organization, user, rule.Role, now));
        return await new TeamContext(db, user, organization, rule.Role, now)
            .WriteAuditEntry(TeamAct.Joined, user, rule.Domain);
    }

    internal static async Task<bool> Remove(TeamContext work, Guid rule)
    {
        var domain =
            await QueryForTeam(work).Where(row => row.Id == rule).Select(row => row.Domain).SingleOrDefaultAsync();
        return domain is not null
            && await QueryForTeam(work).Where(row => row.Id == rule).ExecuteDeleteAsync() == 1
            && await work.WriteAuditEntry(TeamAct.RemovedJoinRule, rule, domain);
    }

    internal static IQueryable<JoinRuleRow> QueryForTeam(TeamContext work) =>
        work.Db.JoinRules.Where(row => row.OrganizationId == work.Organization);
}
