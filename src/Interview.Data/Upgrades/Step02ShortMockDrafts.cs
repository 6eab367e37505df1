using System.Text.Json;
using Interview.Data.Mocks;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Upgrades;

/// <summary>Moves the short mocks that format 5 stored as drafts to their own table.</summary>
internal sealed class Step02ShortMockDrafts : IUpgradeStep
{
    public async Task Run(InterviewDb db, CancellationToken cancel)
    {
        var drafts = db.Drafts.Where(row => EF.Functions.Like(row.Name, "interview:%"));
        foreach (var user in await drafts.Select(row => row.UserId).Distinct().ToListAsync(cancel))
        {
            await using var transaction = await db.Database.BeginTransactionAsync(cancel);
            await db.LockUser(user);
            await MoveForUser(db, user, drafts.Where(row => row.UserId == user), cancel);
            await transaction.CommitAsync(cancel);
            db.ChangeTracker.Clear();
        }
    }

    private static async Task MoveForUser(
        InterviewDb db, Guid user, IQueryable<DraftRow> drafts, CancellationToken cancel)
    {
        var moved = new List<string>();
        foreach (var draft in await drafts.ToListAsync(cancel))
        {
            if (Parse(draft.Text) is { } interview)
            {
                db.ShortMocks.Add(CreateRow(user, interview, draft.ChangedAt));
                moved.Add(draft.Name);
            }
        }

        await db.SaveChangesAsync(cancel);
        await drafts.Where(row => moved.Contains(row.Name)).ExecuteDeleteAsync(cancel);
        await ShortMocks.Renumber(db, user);
    }

    private static ShortMockRow CreateRow(Guid user, ShortMock interview, DateTimeOffset changedAt) => new()
    {
        Id = Guid.CreateVersion7(changedAt),
        UserId = user,
        Topic = interview.Topic,
        Number = interview.Number,
        Answers = JsonSerializer.Serialize(interview.Answers, ShortMocks.JsonOptions),
        Drill = interview.Drill is { } drill ? JsonSerializer.Serialize(drill) : null,
        FinishedOn = interview.FinishedOn,
        Version = 1,
        ChangedAt = changedAt,
    };

    /// <summary>Returns null for an ordinary draft. Before format 5, a form could have any name.</summary>
    private static ShortMock? Parse(string text)
    {
        try
        {
            var interview = JsonSerializer.Deserialize<ShortMock>(text, ShortMocks.JsonOptions);
            return interview?.Topic is null ? null : interview;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
