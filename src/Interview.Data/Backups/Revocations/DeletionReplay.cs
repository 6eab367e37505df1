using System.Text.Json;
using Interview.Data.Accounts;
using Interview.Data.Deletions;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups.Revocations;

/// <summary>Repeats the entries of the deletion log that a backup lacks.</summary>
/// <param name="log">The deletions in the database that the restore replaces, oldest first.</param>
/// <param name="survivingTeams">The teams in that database.</param>
internal sealed class DeletionReplay(List<DeletionRow> log, HashSet<Guid> survivingTeams)
{
    public static DeletionReplay Empty { get; } = new([], []);

    /// <summary>Whether some deletions are recorded only in the deletion log, and in no audit log.</summary>
    public bool NeedsLog => log.Exists(deletion => !AuditedDeletions.Includes(deletion.Kind));

    public static async Task<DeletionReplay> Read(InterviewDb old)
    {
        var log = new List<DeletionRow>();
        if (await old.HasDataFormat(DeletionLog.DataFormat))
        {
            log.AddRange(await old.Deletions.ToListAsync());
        }

        var audited = await AuditedDeletions.Read(old);
        log.AddRange([.. audited.ExceptBy(log.Select(GetKey), GetKey)]);
        log.AddRange(await ListForFormerIds(old, log));

        var teams = await old.Teams.Select(team => team.Id).ToHashSetAsync();
        return new DeletionReplay([.. log.OrderBy(deletion => deletion.At)], teams);
    }

    /// <summary>Lists the deletions that a restored database lacks. Each adds itself to that database's log.</summary>
    public async Task<List<Revocation>> ListMissing(InterviewDb restored)
    {
        var hasLog = await restored.HasDataFormat(DeletionLog.DataFormat);
        HashSet<Guid> known = [];
        if (hasLog)
        {
            known = await restored.Deletions.Select(row => row.Id).ToHashSetAsync();
        }

        var revocations = new List<Revocation>();
        foreach (var deletion in log.Where(deletion => !known.Contains(deletion.Id)))
        {
            revocations.Add(new Revocation($"the deletion of {Describe(deletion)}", async db =>
            {
                var wasFound = await DeletedRows.Delete(db, deletion, survivingTeams);
                if (hasLog)
                {
                    db.Deletions.Add(deletion);
                }

                return wasFound;
            }));
        }

        return revocations;
    }

    /// <summary>Names what was deleted, for the operator. It leaves out which items a user worked on.</summary>
    private static string Describe(DeletionRow deletion)
    {
        var kind = JsonNamingPolicy.KebabCaseLower.ConvertName(deletion.Kind.ToString()).Replace('-', ' ');
        return deletion.Kind switch
        {
            DeletionKind.Note or DeletionKind.Bookmark or DeletionKind.Draft => $"a {kind} of user {deletion.Subject}",
            DeletionKind.UnusedPictures => $"{kind} of user {deletion.Subject}",
            DeletionKind.InterviewerNotes => $"{kind} in mock interview {deletion.Subject}",
            DeletionKind.Estimates => $"{kind} for hiring test {deletion.Subject}",
            _ => $"{kind} {deletion.Subject}",
        };
    }

    private static (DeletionKind, Guid, string?) GetKey(DeletionRow deletion) =>
        (deletion.Kind, deletion.Subject, deletion.Item);

    /// <summary>
    /// Copies each account's deletions for the visitors and accounts that had been merged into it. In a backup from
    /// before the merge, the rows still belong to them.
    /// </summary>
    private static async Task<List<DeletionRow>> ListForFormerIds(InterviewDb old, List<DeletionRow> log)
    {
        var merges = await old.UserActions.Where(entry => entry.Action == UserAction.Merge).ToListAsync();
        var mergesByAccount = merges.Where(MergeLog.IsFormerId).ToLookup(merge => merge.Subject);
        var copies =
            from deletion in log
            from merge in mergesByAccount[deletion.Subject]
            where merge.At <= deletion.At
            select deletion with { Id = Guid.CreateVersion7(deletion.At), Subject = merge.By!.Value };

        // An earlier restore may have logged the same copies.
        var logged = log.Select(deletion => (GetKey(deletion), deletion.At));
        return [.. copies.ExceptBy(logged, copy => (GetKey(copy), copy.At))];
    }
}
