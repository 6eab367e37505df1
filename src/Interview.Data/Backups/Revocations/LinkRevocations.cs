using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups.Revocations;

/// <summary>Keeps the secret links that users have withdrawn or replaced from working again.</summary>
internal static class LinkRevocations
{
    public static async Task<List<Revocation>> Read(InterviewDb old) =>
    [
        await Read<MockSessionRow>(old, "shared reports", nameof(MockSessionRow.Id), nameof(MockSessionRow.ShareKey)),
        await Read<StudyPlanRow>(old, "plan calendars", nameof(StudyPlanRow.UserId), nameof(StudyPlanRow.CalendarKey)),
        await Read<PartnerRow>(old, "partner calendars", nameof(PartnerRow.UserId), nameof(PartnerRow.CalendarKey)),
        await Read<LiveInterviewRow>(old, "live interviews", nameof(LiveInterviewRow.Id), nameof(LiveInterviewRow.Key)),
    ];

    private static async Task<Revocation> Read<TRow>(
        InterviewDb beforeRestore, string name, string idColumn, string keyColumn)
        where TRow : class
    {
        var latestKeys = await ReadKeys(beforeRestore);
        return new Revocation($"the links to {name}", async restored =>
        {
            var changed = 0;
            foreach (var (id, key) in await ReadKeys(restored))
            {
                if (key is not null && latestKeys.TryGetValue(id, out var latest) && latest != key)
                {
                    var link = restored.Set<TRow>().Where(row => EF.Property<Guid>(row, idColumn) == id);
                    changed += await link.ExecuteUpdateAsync(
                        rows => rows.SetProperty(row => EF.Property<string?>(row, keyColumn), latest));
                }
            }

            return changed > 0;
        });

        Task<Dictionary<Guid, string?>> ReadKeys(InterviewDb db) => db.Set<TRow>()
            .Select(row => new { Id = EF.Property<Guid>(row, idColumn), Key = EF.Property<string?>(row, keyColumn) })
            .ToDictionaryAsync(row => row.Id, row => row.Key);
    }
}
