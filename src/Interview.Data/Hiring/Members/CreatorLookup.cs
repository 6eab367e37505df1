using System.Globalization;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Members;

/// <summary>Uses the audit log to find who created each means of access to a team.</summary>
internal sealed class CreatorLookup
{
    private static readonly List<TeamAction> CreationActions =
    [
        TeamAction.InvitedMember, TeamAction.CreatedKey, TeamAction.SharedReport, TeamAction.AddedWebhook,
        TeamAction.SetJoinRule,
    ];

    private readonly ILookup<Guid, CreationEntry> _entries;

    private CreatorLookup(ILookup<Guid, CreationEntry> entries)
    {
        _entries = entries;
    }

    public static async Task<CreatorLookup> Load(TeamContext context, CancellationToken cancel)
    {
        var db = context.Db;
        var entries = await db.AuditEntries
            .Where(row => row.TeamId == context.TeamId && CreationActions.Contains(row.Action))
            .Select(row => new CreationEntry(
                row,
                db.Accounts.Where(account => account.Id == row.By).Select(account => account.Email).FirstOrDefault()))
            .ToListAsync(cancel);
        return new CreatorLookup(entries.ToLookup(entry => entry.Entry.Subject));
    }

    /// <summary>Returns the creator of an invitation, key, webhook, or join rule.</summary>
    public GrantCreator GetCreator(Guid subject) => GetFirstCreator(_entries[subject]);

    /// <summary>
    /// Returns the creator of a results link. The audit log records its assessment, time, and lifetime in days.
    /// </summary>
    public GrantCreator GetCreator(ReportLinkRow link) =>
        GetFirstCreator(_entries[link.AssessmentId].Where(entry => GetLinkExpiry(entry.Entry) == link.ExpiresAt));

    private static DateTimeOffset GetLinkExpiry(AuditEntryRow entry) =>
        entry.At.AddDays(int.Parse(entry.Detail, CultureInfo.InvariantCulture));

    private static GrantCreator GetFirstCreator(IEnumerable<CreationEntry> entries) =>
        entries.Select(entry => new GrantCreator(entry.Entry.By, entry.Email))
            .FirstOrDefault(new GrantCreator(Guid.Empty, null));

    private sealed record CreationEntry(AuditEntryRow Entry, string? Email);
}
