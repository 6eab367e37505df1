using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Interview.Data.Model;
using Interview.Mocks.Reports;
using Interview.Mocks.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Mocks;

/// <summary>Reads the short mocks from before Explain. They're kept until their learner is deleted.</summary>
public sealed class ShortMocks(IDbContextFactory<InterviewDb> contexts)
{
    internal static readonly JsonSerializerOptions JsonOptions =
        new() { Converters = { new JsonStringEnumConverter() } };

    /// <summary>Lists a learner's short mocks, by topic and then oldest first.</summary>
    public async Task<ImmutableArray<ShortMock>> ListForUser(Guid user, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await Load(db, user, cancel);
    }

    internal static IQueryable<ShortMockRow> Query(InterviewDb db, Guid user) =>
        db.ShortMocks.Where(row => row.UserId == user);

    internal static async Task<ImmutableArray<ShortMock>> Load(InterviewDb db, Guid user, CancellationToken cancel)
    {
        var rows = await Query(db, user).OrderBy(row => row.Topic).ThenBy(row => row.Number).ToListAsync(cancel);
        return [.. rows.Select(ToInterview)];
    }

    /// <summary>Numbers a learner's short mocks again, after others have been added from a different source.</summary>
    internal static async Task Renumber(InterviewDb db, Guid user)
    {
        var rows = await Query(db, user)
            .OrderBy(row => row.FinishedOn == null)
            .ThenBy(row => row.ChangedAt)
            .ThenBy(row => row.Number)
            .Select(row => new { row.Id, row.Topic, row.Number })
            .ToListAsync();
        foreach (var topic in rows.GroupBy(row => row.Topic, StringComparer.Ordinal))
        {
            var misnumbered = topic.Index().Where(entry => entry.Index != entry.Item.Number);
            foreach (var (number, row) in misnumbered)
            {
                await db.ShortMocks.Where(stored => stored.Id == row.Id)
                    .ExecuteUpdateAsync(update => update.SetProperty(stored => stored.Number, number));
            }
        }
    }

    internal static ShortMock ToInterview(ShortMockRow row) => new(row.Topic, row.Number)
    {
        Answers = JsonSerializer.Deserialize<ImmutableArray<ShortMockAnswer>>(row.Answers, JsonOptions),
        Drill = JsonSerializer.Deserialize<SeenDrill>(row.Drill ?? "null", JsonOptions),
        FinishedOn = row.FinishedOn,
        ChangedAt = row.ChangedAt,
        Report = row.Report is null ? null : FrozenReport.Deserialize(row.Report),
    };
}
