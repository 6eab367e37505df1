using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Data.Writing;
using Interview.Mocks.Rounds;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Mocks;

/// <summary>Stores ten-minute interviews. They're kept until their learner is deleted.</summary>
public sealed class ShortInterviews(
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    QuestionSnapshots snapshots,
    TimeProvider time)
{
    internal static readonly JsonSerializerOptions JsonOptions =
        new() { Converters = { new JsonStringEnumConverter() } };

    /// <summary>Lists a learner's interviews, by topic and then oldest first.</summary>
    public async Task<ImmutableArray<ShortInterview>> ListForUser(Guid user, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await Load(db, user, cancel);
    }

    /// <summary>Finds a short question as it was when it was answered, or returns null.</summary>
    public async Task<Question?> FindAskedQuestion(string hash, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var stored = await db.Contents.SingleOrDefaultAsync(row => row.Hash == hash, cancel);
        var question = stored is null ? null : snapshots.Restore(stored);
        return question is UnreadableQuestion ? null : question;
    }

    /// <summary>Lists what a learner has seen in full rounds of a mock.</summary>
    public async Task<ImmutableArray<OtherRound>> ListRounds(Guid user, string mock, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await MockSessionStore.ListOtherRounds(db, user, mock, exceptId: Guid.Empty, cancel);
    }

    /// <summary>Saves an interview. Returns false, and changes nothing, if another tab got there first.</summary>
    public Task<bool> TrySave(Guid user, ShortInterview interview) => transactions.Run(
        async db =>
        {
            await db.LockUser(user);
            var row = CreateRow(user, interview, time.GetNow());
            if (interview.Id is null)
            {
                return await TryInsert(db, row);
            }

            var updated = await Query(db, user)
                .Where(stored => stored.Id == interview.Id && stored.Version == interview.Version)
                .ExecuteUpdateAsync(rows => rows
                    .SetProperty(stored => stored.Answers, row.Answers)
                    .SetProperty(stored => stored.Curveball, row.Curveball)
                    .SetProperty(stored => stored.FinishedOn, row.FinishedOn)
                    .SetProperty(stored => stored.Version, row.Version)
                    .SetProperty(stored => stored.ChangedAt, row.ChangedAt));
            return updated == 1;
        },
        CancellationToken.None);

    internal static IQueryable<ShortInterviewRow> Query(InterviewDb db, Guid user) =>
        db.ShortInterviews.Where(row => row.UserId == user);

    internal static async Task<ImmutableArray<ShortInterview>> Load(InterviewDb db, Guid user, CancellationToken cancel)
    {
        var rows = await Query(db, user).OrderBy(row => row.Topic).ThenBy(row => row.Number).ToListAsync(cancel);
        return [.. rows.Select(ToInterview)];
    }

    /// <summary>Numbers a learner's interviews again, after others have been added from a different source.</summary>
    /// <remarks>The page continues a topic's last interview, so unfinished ones go to the end.</remarks>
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
                await db.ShortInterviews.Where(stored => stored.Id == row.Id)
                    .ExecuteUpdateAsync(update => update.SetProperty(stored => stored.Number, number));
            }
        }
    }

    /// <summary>Creates the row for an interview's next version.</summary>
    internal static ShortInterviewRow CreateRow(Guid user, ShortInterview interview, DateTimeOffset now) => new()
    {
        Id = interview.Id ?? Guid.CreateVersion7(now),
        UserId = user,
        Topic = interview.Topic,
        Number = interview.Number,
        Answers = JsonSerializer.Serialize(interview.Answers, JsonOptions),
        Curveball = interview.Curveball is null ? null : JsonSerializer.Serialize(interview.Curveball, JsonOptions),
        FinishedOn = interview.FinishedOn,
        Version = interview.Version + 1,
        ChangedAt = now,
    };

    private static async Task<bool> TryInsert(InterviewDb db, ShortInterviewRow row)
    {
        if (await Query(db, row.UserId).AnyAsync(stored => stored.Topic == row.Topic && stored.Number == row.Number))
        {
            return false;
        }

        db.ShortInterviews.Add(row);
        await db.SaveChangesAsync();
        return true;
    }

    private static ShortInterview ToInterview(ShortInterviewRow row) => new(row.Topic, row.Number)
    {
        Id = row.Id,
        Answers = JsonSerializer.Deserialize<ImmutableArray<ShortInterviewAnswer>>(row.Answers, JsonOptions),
        Curveball = JsonSerializer.Deserialize<SeenDrill>(row.Curveball ?? "null", JsonOptions),
        FinishedOn = row.FinishedOn,
        Version = row.Version,
    };
}
