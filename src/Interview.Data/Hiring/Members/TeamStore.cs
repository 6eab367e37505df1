using Interview.Data.Deletions;
using Interview.Data.Hiring.Sets;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Members;

/// <summary>
/// Manages hiring teams and their members. Members need accounts, so a lost cookie can't lose a team.
/// </summary>
public sealed class TeamStore(
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    TimeProvider time,
    TeamAuthorizer authorizer,
    ReservedQuestionPolicy reserved)
{
    /// <summary>The maximum length of a team's name, in characters.</summary>
    public const int MaxNameLength = 100;

    /// <summary>The number of owned teams at which a user can't create more.</summary>
    public const int MaxOwned = 10;

    private static readonly TimeSpan InvitationLifetime = TimeSpan.FromDays(7);

    /// <summary>Creates a team with its first owner.</summary>
    /// <returns>The team's ID.</returns>
    public Task<Result<Guid>> Create(Guid user, string name, CancellationToken cancel = default) =>
        transactions.Run(db => Add(db, user, name), cancel);

    /// <summary>Creates a team that has the reserved questions for good. The caller decides who may.</summary>
    /// <returns>The team's ID.</returns>
    public Task<Result<Guid>> CreateWithReservedQuestions(
        Guid user, string name, CancellationToken cancel = default) => transactions.Run(async db =>
        {
            var team = await Add(db, user, name);
            if (team is Guid id)
            {
                await db.Teams.Where(row => row.Id == id)
                    .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.LacksReservedQuestions, false));
            }

            return team;
        }, cancel);

    /// <summary>Lists the teams that a user belongs to, ordered by name.</summary>
    public async Task<IReadOnlyList<Membership>> ListForUser(Guid user, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await db.Members
            .Where(member => member.UserId == user)
            .Join(
                db.Teams,
                member => member.TeamId,
                team => team.Id,
                (member, team) => new { team.Id, team.Name, member.Role })
            .OrderBy(item => item.Name).ThenBy(item => item.Id)
            .Select(item => new Membership(item.Id, item.Name, item.Role))
            .ToListAsync(cancel);
    }

    /// <summary>Returns what a user uses the site for. Trying a team's question set isn't studying.</summary>
    public async Task<SiteUsage> GetUsage(Guid user, CancellationToken cancel = default)
    {
        const string TrialPrefix = TrialRuns.Slug + "-";
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var hasStudiedPerTeam = await db.Members
            .Where(member => member.UserId == user)
            .Select(member => db.StudyPlans.Any(row => row.UserId == user)
                || db.Sessions.Any(row => row.UserId == user && !row.Quiz.StartsWith(TrialPrefix))
                || db.Attempts.Any(row => row.UserId == user && row.SessionId == null)
                || db.MockSessions.Any(row => row.CandidateId == user))
            .ToListAsync(cancel);
        if (hasStudiedPerTeam.Count == 0)
        {
            return SiteUsage.Studying;
        }

        // There's a row for each of the user's teams, and they all have the same value.
        return hasStudiedPerTeam[0] ? SiteUsage.Both : SiteUsage.Hiring;
    }

    /// <summary>Returns a team and its members, or null if the user can't access it.</summary>
    public Task<Team?> Find(Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async context =>
        {
            var memberRows = await context.Db.Members
                .Where(member => member.TeamId == teamId)
                .OrderBy(member => member.JoinedAt).ThenBy(member => member.UserId)
                .Select(member => new
                {
                    Row = member,
                    Email = context.Db.Accounts
                        .Where(account => account.Id == member.UserId)
                        .Select(account => account.Email)
                        .FirstOrDefault(),
                })
                .ToListAsync(cancel);
            var members = memberRows.Select(item =>
                new Member(item.Row.UserId, item.Email, item.Row.Role, item.Row.JoinedAt)
                {
                    Assessments = ViewerAccess.GetVisibleIds(item.Row),
                });
            var row = await context.Db.Teams.SingleAsync(row => row.Id == teamId, cancel);
            return new Team(teamId, row.Name, context.Role, [.. members])
            {
                ReviewsSets = row.ReviewsSets,
                ReviewsQuestions = !row.SkipsQuestionApproval,
                HasReservedQuestions = reserved.Allows(row),
                SeesAll = context.VisibleAssessments is null,
            };
        }, cancel);

    /// <summary>Renames a team.</summary>
    public Task<Result<Done>> Rename(Guid user, Guid teamId, string name, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Manage, async context =>
        {
            if (!IsValidName(name))
            {
                return new TeamRefusal.InvalidTeamName(MaxNameLength);
            }

            var team = context.Db.Teams.Where(row => row.Id == teamId);
            var before = (await team.SingleAsync()).Name;
            var after = name.Trim();
            var details = new AuditDetails { Detail = after, Before = before, After = after };
            var updated = await team.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Name, after));
            if (updated == 0)
            {
                return new Refusal.NotFound();
            }

            await context.WriteAuditEntry(TeamAction.RenamedOrganization, teamId, details);
            return new Done();
        }, cancel);

    /// <summary>Sets whether a second person has to approve questions and question sets.</summary>
    public Task<Result<Done>> RequireApproval(
        Guid user, Guid teamId, bool isWanted, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Manage, async context =>
        {
            var updated = await context.Db.Teams.Where(row => row.Id == teamId)
                .ExecuteUpdateAsync(rows => rows
                    .SetProperty(row => row.ReviewsSets, isWanted)
                    .SetProperty(row => row.SkipsQuestionApproval, !isWanted));
            if (updated == 0)
            {
                return new Refusal.NotFound();
            }

            await context.WriteAuditEntry(TeamAction.ChangedApproval, teamId, isWanted ? "on" : "off");
            return new Done();
        }, cancel);

    /// <summary>Creates a single-use link to join the team, valid for a week.</summary>
    /// <returns>The link's secret key, which is returned only once.</returns>
    public Task<string?> Invite(Guid user, Guid teamId, TeamRole role, CancellationToken cancel = default) =>
        authorizer.WriteOrNull(
            user, teamId, TeamRight.Manage, context => Invite(context, role, LinkKey.Generate()), cancel);

    /// <summary>Lists a team's valid member invitations, oldest first.</summary>
    public Task<IReadOnlyList<MemberInvitation>?> ListInvitations(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<MemberInvitation>>(user, teamId, TeamRight.Manage, async context =>
        {
            var rows = await TeamOffboarding.QueryAuthorizedInvitations(context.Db)
                .Where(row => row.TeamId == teamId && row.ExpiresAt > context.Now)
                .OrderBy(row => row.Id)
                .ToListAsync(cancel);
            var creators = await CreatorLookup.Load(context, cancel);
            return rows.ConvertAll(
                row => new MemberInvitation(row.Id, row.Role, row.ExpiresAt, creators.GetCreator(row.Id)));
        }, cancel);

    /// <summary>Revokes a member invitation.</summary>
    public Task<Result<Done>> Withdraw(
        Guid user, Guid teamId, Guid invitation, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Manage, async context =>
        {
            var deleted = await context.Db.MemberInvitations
                .Where(row => row.TeamId == teamId && row.Id == invitation)
                .ExecuteDeleteAsync();
            if (deleted == 0)
            {
                return new Refusal.NotFound();
            }

            await DeletionLog.Add(context.Db, DeletionKind.MemberInvitation, invitation, context.Now);
            await context.WriteAuditEntry(TeamAction.WithdrewInvitation, invitation);
            return new Done();
        }, cancel);

    /// <summary>Returns the team and role for an invitation key, or null if it's invalid or expired.</summary>
    public async Task<MemberOffer?> FindOffer(string key, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await FindOffer(db, key, time.GetNow(), cancel);
    }

    /// <summary>Redeems an invitation link to join a team. An existing member keeps their role.</summary>
    /// <returns>The team's ID, or null if the link is invalid or the user has no account.</returns>
    public Task<Guid?> Join(Guid user, string key, CancellationToken cancel = default) => transactions.Run(
        async db =>
        {
            var invitation = await QueryOpenInvitation(db, key, time.GetNow()).SingleOrDefaultAsync();
            if (invitation is null || !await db.Accounts.AnyAsync(account => account.Id == user))
            {
                return (Guid?)null;
            }

            var teamId = invitation.TeamId;
            await TeamContext.Lock(db, teamId);
            if (await db.Members.AnyAsync(row => row.TeamId == teamId && row.UserId == user))
            {
                return teamId;
            }

            // If two users redeem the link concurrently, only one deletes it.
            var deleted = await db.MemberInvitations.Where(row => row.Id == invitation.Id).ExecuteDeleteAsync();
            if (deleted == 0)
            {
                return null;
            }

            var now = time.GetNow();
            db.Members.Add(CreateMemberRow(teamId, user, invitation.Role, now));
            await new TeamContext(db, user, teamId, invitation.Role, now).WriteAuditEntry(
                TeamAction.Joined, user);
            return teamId;
        },
        cancel);

    /// <summary>Changes a member's role, unless no owner would remain.</summary>
    public Task<Result<Done>> ChangeRole(
        Guid user, Guid teamId, Guid member, TeamRole role, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Manage, async context =>
        {
            await context.Lock();
            var before = await context.Db.Members
                .SingleOrDefaultAsync(row => row.TeamId == teamId && row.UserId == member);
            if (!Enum.IsDefined(role))
            {
                return new TeamRefusal.InvalidChoice();
            }

            if (role != TeamRole.Owner && !await HasOtherOwner(context.Db, teamId, member))
            {
                return new TeamRefusal.LastOwner();
            }

            if (!await TeamOffboarding.TryChangeRole(context.Db, teamId, member, role))
            {
                return new Refusal.NotFound();
            }

            var details = new AuditDetails { Detail = $"{role}", Before = $"{before!.Role}", After = $"{role}" };
            await context.WriteAuditEntry(TeamAction.ChangedRole, member, details);
            return new Done();
        }, cancel);

    /// <summary>Removes a member, who may be the caller, unless no owner would remain.</summary>
    public Task<Result<Done>> Remove(Guid user, Guid teamId, Guid member, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, member == user ? TeamRight.Read : TeamRight.Manage, async context =>
        {
            await context.Lock();
            if (!await HasOtherOwner(context.Db, teamId, member))
            {
                return new TeamRefusal.LastOwner();
            }

            if (!await TeamOffboarding.TryLeave(context.Db, teamId, member))
            {
                return new Refusal.NotFound();
            }

            await context.WriteAuditEntry(TeamAction.RemovedMember, member);
            return new Done();
        }, cancel);

    /// <summary>
    /// Creates a member invitation in the caller's transaction. Returns null if the role is undefined.
    /// </summary>
    internal static async Task<string?> Invite(TeamContext context, TeamRole role, string key)
    {
        if (!Enum.IsDefined(role))
        {
            return null;
        }

        var invitation = new MemberInvitationRow
        {
            Id = Guid.CreateVersion7(context.Now),
            TeamId = context.TeamId,
            KeyHash = LinkKey.Hash(key),
            Role = role,
            ExpiresAt = context.Now + InvitationLifetime,
        };
        context.Db.MemberInvitations.Add(invitation);
        await context.WriteAuditEntry(TeamAction.InvitedMember, invitation.Id, $"{role}");
        return key;
    }

    internal static Task<MemberOffer?> FindOffer(
        InterviewDb db, string key, DateTimeOffset now, CancellationToken cancel) =>
        QueryOpenInvitation(db, key, now)
            .Join(
                db.Teams,
                invitation => invitation.TeamId,
                team => team.Id,
                (invitation, team) => new MemberOffer(team.Name, invitation.Role))
            .SingleOrDefaultAsync(cancel);

    internal static MemberRow CreateMemberRow(Guid teamId, Guid user, TeamRole role, DateTimeOffset now) =>
        new()
        {
            TeamId = teamId,
            UserId = user,
            Role = role,
            Assessments = ViewerAccess.EmptyJson,
            JoinedAt = now,
        };

    private static Task<bool> HasOtherOwner(InterviewDb db, Guid teamId, Guid member) =>
        db.Members.AnyAsync(row =>
            row.TeamId == teamId && row.UserId != member && row.Role == TeamRole.Owner);

    private static bool IsValidName(string name) => EmailedNames.IsPlain(name) && name.Length <= MaxNameLength;

    private static IQueryable<MemberInvitationRow> QueryOpenInvitation(InterviewDb db, string key, DateTimeOffset now)
    {
        var hash = LinkKey.Hash(key);
        return TeamOffboarding.QueryAuthorizedInvitations(db).Where(row => row.KeyHash == hash && row.ExpiresAt > now);
    }

    private async Task<Result<Guid>> Add(InterviewDb db, Guid user, string name)
    {
        await db.LockUser(user);
        if (!IsValidName(name))
        {
            return new TeamRefusal.InvalidTeamName(MaxNameLength);
        }

        if (!await db.Accounts.AnyAsync(account => account.Id == user))
        {
            return new Refusal.NotFound();
        }

        if (await db.Members.CountAsync(row => row.UserId == user && row.Role == TeamRole.Owner) >= MaxOwned)
        {
            return new TeamRefusal.TooManyTeams(MaxOwned);
        }

        var now = time.GetNow();
        var id = Guid.CreateVersion7(now);
        db.Teams.Add(new TeamRow
        {
            Id = id,
            Name = name.Trim(),
            CreatedAt = now,
            SkipsQuestionApproval = true,
            LacksReservedQuestions = true,
        });
        db.Members.Add(CreateMemberRow(id, user, TeamRole.Owner, now));
        await new TeamContext(db, user, id, TeamRole.Owner, now).WriteAuditEntry(
            TeamAction.CreatedOrganization, id);
        return id;
    }
}
