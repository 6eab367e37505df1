using Interview.Data.Accounts;
using Interview.Data.Deletions;
using Interview.Data.Hiring;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups.Revocations;

/// <summary>Reads the deletions of releases before data format 6, which recorded them only in audit logs.</summary>
internal static class AuditedDeletions
{
    private static readonly Dictionary<TeamAction, DeletionKind> Kinds = new()
    {
        [TeamAction.DeletedCandidate] = DeletionKind.Candidate,
        [TeamAction.WithdrewApplication] = DeletionKind.CandidateIdentity,
        [TeamAction.WithdrewInvitation] = DeletionKind.MemberInvitation,
        [TeamAction.RemovedJoinRule] = DeletionKind.JoinRule,
        [TeamAction.WithdrewReport] = DeletionKind.ReportLink,
        [TeamAction.WithdrewKey] = DeletionKind.ApiKey,
        [TeamAction.RemovedWebhook] = DeletionKind.Webhook,
    };

    /// <summary>Determines whether an audit log also records deletions of this kind.</summary>
    public static bool Includes(DeletionKind kind) => kind == DeletionKind.User || Kinds.ContainsValue(kind);

    public static async Task<List<DeletionRow>> Read(InterviewDb db)
    {
        var deletions = await db.UserActions
            .Where(entry => entry.Action == UserAction.Delete)
            .Select(entry =>
                new DeletionRow { Id = entry.Id, At = entry.At, Kind = DeletionKind.User, Subject = entry.Subject })
            .ToListAsync();

        var actions = Kinds.Keys.ToList();
        foreach (var entry in await db.AuditEntries.Where(entry => actions.Contains(entry.Action)).ToListAsync())
        {
            deletions.Add(new() { Id = entry.Id, At = entry.At, Kind = Kinds[entry.Action], Subject = entry.Subject });
        }

        return deletions;
    }
}
