using Interview.Data.Accounts;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups.Revocations;

/// <summary>Applies an account's lost access to the users who were merged into it after the backup.</summary>
/// <remarks>
/// The merge itself isn't repeated, because the backup may lack the account that was kept. Each user gets their own
/// log entries instead, which the next restore replays like any others.
/// </remarks>
internal static class MergeRevocations
{
    private static readonly List<TeamAction> MembershipActions =
        [TeamAction.RemovedMember, TeamAction.ChangedRole, TeamAction.GaveAssessments];

    public static async Task<List<Revocation>> Read(InterviewDb old, List<UserActionRow> log)
    {
        var revocations = new List<Revocation>();
        var logs = log.ToLookup(entry => entry.Subject);
        var accounts = await old.Accounts.ToDictionaryAsync(account => account.Id);
        var members = await old.Members.ToDictionaryAsync(member => (member.TeamId, member.UserId));
        var teamLogs = (await old.AuditEntries.Where(entry => MembershipActions.Contains(entry.Action)).ToListAsync())
            .OrderByDescending(entry => entry.At)
            .ToLookup(entry => entry.Subject);
        foreach (var merge in log.Where(MergeLog.IsFormerId))
        {
            var formerId = merge.By!.Value;
            var kept = accounts.GetValueOrDefault(merge.Subject);
            foreach (var entry in teamLogs[merge.Subject].DistinctBy(entry => entry.TeamId))
            {
                var membership = members.GetValueOrDefault((entry.TeamId, merge.Subject));
                revocations.Add(LimitMembership(formerId, entry, membership));
            }

            var latestActions = logs[merge.Subject].Reverse().DistinctBy(entry => entry.Action);
            foreach (var entry in latestActions.Where(entry => IsInEffect(entry.Action, kept)))
            {
                revocations.Add(RepeatAction(formerId, entry));
            }

            if (kept is not null)
            {
                revocations.Add(WarnIfSeparate(formerId, merge.Subject));
            }
        }

        // Earlier releases logged a merge without the former ID.
        var merges = log.Where(entry => entry.Action == UserAction.Merge);
        revocations.AddRange(merges.Where(merge => !HasFormerIdEntry(merge, logs[merge.Subject])).Select(WarnIfUndone));
        return revocations;
    }

    private static bool HasFormerIdEntry(UserActionRow merge, IEnumerable<UserActionRow> accountLog) =>
        accountLog.Any(entry => MergeLog.IsFormerId(entry) && entry.At == merge.At);

    private static bool IsInEffect(UserAction action, Account? kept) => action switch
    {
        UserAction.Block => kept is { BlockedAt: not null },
        UserAction.RemoveOperator => kept is { IsOperator: false },
        _ => false,
    };

    private static Revocation RepeatAction(Guid formerId, UserActionRow entry) =>
        new($"the {entry.Action} action for user {formerId}, who was merged into {entry.Subject}", async db =>
        {
            if (!await db.Accounts.AnyAsync(row => row.Id == formerId))
            {
                return false;
            }

            var entryForFormerId = new UserActionRow
            {
                Id = Guid.CreateVersion7(entry.At),
                At = entry.At,
                By = entry.By,
                Subject = formerId,
                Action = entry.Action,
            };
            return await AccountRevocations.Apply(db, entryForFormerId);
        });

    /// <summary>Limits a user's team access to the merged account's most recent access.</summary>
    private static Revocation LimitMembership(Guid formerId, AuditEntryRow entry, MemberRow? latest) =>
        new($"{entry.Action} for {formerId} in team {entry.TeamId}", async db =>
        {
            var team = entry.TeamId;
            var member = db.Members.Where(row => row.TeamId == team && row.UserId == formerId);
            var restored = await member.SingleOrDefaultAsync();
            if (restored is null || HasLowerRole(restored, latest))
            {
                return false;
            }

            if (latest is null)
            {
                await TeamOffboarding.TryLeave(db, team, formerId);
            }
            else
            {
                await TeamOffboarding.TryChangeRole(db, team, formerId, latest.Role);
                await member.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Assessments, latest.Assessments));
            }

            if (!await db.Members.AnyAsync(row => row.TeamId == team && row.Role == TeamRole.Owner))
            {
                throw new InvalidOperationException("In the backup, they're the team's only owner.");
            }

            await new TeamContext(db, entry.By, team, TeamRole.Owner, entry.At)
                .WriteAuditEntry(entry.Action, formerId, entry.Detail);
            return true;
        });

    private static bool HasLowerRole(MemberRow member, MemberRow? other) => member.Role < other?.Role;

    private static Revocation WarnIfSeparate(Guid formerId, Guid keptId) =>
        new($"the merge of user {formerId} into {keptId}", async db =>
        {
            if (await db.Accounts.AnyAsync(account => account.Id == formerId))
            {
                throw new InvalidOperationException("The account is back, with its old ways to sign in.");
            }

            return false;
        });

    private static Revocation WarnIfUndone(UserActionRow merge) =>
        new($"a merge into user {merge.Subject}", async db =>
        {
            if (!await db.UserActions.AnyAsync(entry => entry.Id == merge.Id))
            {
                throw new InvalidOperationException(
                    "The log doesn't name the other account. If it's back, repeat any deletion or block for it.");
            }

            return false;
        });
}
