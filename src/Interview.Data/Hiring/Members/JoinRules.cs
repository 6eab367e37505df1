using Interview.Data.Deletions;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Members;

/// <summary>Lets people join a team by signing in with their company's provider.</summary>
/// <remarks>
/// A user can set a rule only for a provider and domain that they've signed in with, so no one can claim another
/// company's domain.
/// </remarks>
public sealed class JoinRules(ITransactionRunner transactions, TimeProvider time, TeamAuthorizer authorizer)
{
    /// <summary>Lists a team's join rules, oldest first.</summary>
    public Task<IReadOnlyList<JoinRule>?> ListForTeam(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<JoinRule>>(user, teamId, TeamRight.Manage, async context =>
            await QueryForTeam(context)
                .OrderBy(row => row.Id)
                .Select(row => new JoinRule(row.Id, new CompanySignIn(row.Provider, row.Domain), row.Role))
                .ToListAsync(cancel), cancel);

    /// <summary>Lists the provider and domain pairs for which this owner can set a join rule.</summary>
    public Task<IReadOnlyList<CompanySignIn>?> ListEligibleCompanies(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<CompanySignIn>>(user, teamId, TeamRight.Manage, async context =>
        {
            var known = await context.Db.SignIns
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

    /// <summary>Sets a join rule, replacing any existing rule for the same provider and domain.</summary>
    /// <param name="company">One of <see cref="ListEligibleCompanies"/>.</param>
    /// <param name="role">The role for new members, which can't be owner.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<Result<Done>> Set(
        Guid user, Guid teamId, CompanySignIn company, TeamRole role, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Manage, async context =>
        {
            var (provider, domain) = company;
            if (!Enum.IsDefined(role) || role == TeamRole.Owner)
            {
                return new TeamRefusal.InvalidChoice();
            }

            var isVerified = await context.Db.SignIns.AnyAsync(
                row => row.AccountId == user && row.Provider == provider && row.Domain == domain);
            if (!isVerified)
            {
                return new TeamRefusal.UnverifiedDomain();
            }

            await context.Lock();
            var replaced = QueryForTeam(context).Where(row => row.Provider == provider && row.Domain == domain);
            var replacedIds = await replaced.Select(row => row.Id).ToListAsync();
            await replaced.ExecuteDeleteAsync();
            await DeletionLog.AddRange(context.Db, DeletionKind.JoinRule, replacedIds, context.Now);
            var rule = new JoinRuleRow
            {
                Id = Guid.CreateVersion7(context.Now),
                TeamId = teamId,
                Provider = provider,
                Domain = domain,
                Role = role,
            };
            context.Db.JoinRules.Add(rule);
            await context.WriteAuditEntry(TeamAction.SetJoinRule, rule.Id, domain);
            return new Done();
        }, cancel);

    /// <summary>Removes a join rule. Members who joined through it stay.</summary>
    public Task<Result<Done>> Remove(Guid user, Guid teamId, Guid rule, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Manage, context => Remove(context, rule), cancel);

    /// <summary>Records a sign-in's verified company domain, and adds the user to teams with a matching rule.</summary>
    /// <param name="signIn">The sign-in ID returned by <see cref="Accounts.SignIns.Begin"/>.</param>
    /// <param name="provider">The name of the provider in the settings.</param>
    /// <param name="key">The user's ID at the provider.</param>
    /// <param name="email">The address that the provider has verified, or null.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    /// <returns>The number of teams joined.</returns>
    public Task<int> Apply(
        Guid signIn, string provider, string key, string? email, CancellationToken cancel = default) =>
        transactions.Run(async db =>
        {
            // The provider's claim applies only to the account that owns this login.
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
            var rules = await db.JoinRules
                .Where(row => row.Provider == provider && row.Domain == domain)
                .OrderBy(row => row.TeamId)
                .ToListAsync();
            var joined = 0;
            foreach (var rule in rules)
            {
                if (await TryJoin(db, user, rule, time.GetNow()))
                {
                    joined++;
                }
            }

            return joined;
        }, cancel);

    /// <summary>Adds a user under a rule. A user who left or was removed can rejoin only by invitation.</summary>
    private static async Task<bool> TryJoin(InterviewDb db, Guid user, JoinRuleRow rule, DateTimeOffset now)
    {
        var teamId = rule.TeamId;
        await TeamContext.Lock(db, teamId);
        if (await db.Members.AnyAsync(row => row.TeamId == teamId && row.UserId == user))
        {
            return false;
        }

        var wasRemoved = await db.AuditEntries.AnyAsync(
            row => row.TeamId == teamId && row.Action == TeamAction.RemovedMember && row.Subject == user);
        if (wasRemoved)
        {
            return false;
        }

        db.Members.Add(TeamStore.CreateMemberRow(teamId, user, rule.Role, now));
        await new TeamContext(db, user, teamId, rule.Role, now)
            .WriteAuditEntry(TeamAction.Joined, user, rule.Domain);
        return true;
    }

    internal static async Task<Result<Done>> Remove(TeamContext context, Guid rule)
    {
        var domain =
            await QueryForTeam(context).Where(row => row.Id == rule).Select(row => row.Domain).SingleOrDefaultAsync();
        if (domain is null)
        {
            return new Refusal.NotFound();
        }

        var deleted = await QueryForTeam(context).Where(row => row.Id == rule).ExecuteDeleteAsync();
        if (deleted == 0)
        {
            return new Refusal.NotFound();
        }

        await DeletionLog.Add(context.Db, DeletionKind.JoinRule, rule, context.Now);
        await context.WriteAuditEntry(TeamAction.RemovedJoinRule, rule, domain);
        return new Done();
    }

    internal static IQueryable<JoinRuleRow> QueryForTeam(TeamContext context) =>
        context.Db.JoinRules.Where(row => row.TeamId == context.TeamId);
}
