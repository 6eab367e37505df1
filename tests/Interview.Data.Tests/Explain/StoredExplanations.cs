using Interview.Data.Explain;
using Interview.Data.Model;
using Interview.Data.Tests.Databases;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Explain;

/// <summary>Stores a learner's words in a take, or in a short mock as earlier releases did.</summary>
internal static class StoredExplanations
{
    /// <summary>Each text gets its own situation, so that a merge doesn't turn one take into a repeat.</summary>
    public static Task AddTake(this Database database, Guid user, string text)
    {
        var take = SampleTake.New with { Script = SampleTake.New.Script with { Id = text } };
        return database.Services.GetRequiredService<Takes>()
            .TrySave(user, take, take.Commit(1).Answer(text), SampleTake.Day);
    }

    public static async Task AddShortMock(this Database database, Guid user, string text, bool isFinished = true)
    {
        await using var db = database.Context();
        db.ShortMocks.Add(new ShortMockRow
        {
            Id = Guid.NewGuid(),
            UserId = user,
            Topic = "a/b",
            Number = 0,
            Answers = $$"""[{"Step":"Opening","Subject":"a/b","Text":"{{text}}"}]""",
            Drill = null,
            FinishedOn = isFinished ? SampleTake.Day : null,
            Version = 1,
            ChangedAt = database.Clock.GetUtcNow(),
        });
        await db.SaveChangesAsync(Learner.Cancel);
    }
}
