using Interview.Data.Model;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Sessions;

/// <summary>Finds which questions any learner has answered, been given in a quiz, or saved offline.</summary>
public sealed class SeenQuestions(IDbContextFactory<InterviewDb> contexts, QuestionSnapshots snapshots)
{
    /// <summary>Returns a version of a question that a learner has encountered, or null if it isn't stored.</summary>
    public async Task<Question?> Find(string contentHash, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var content = await db.Contents.SingleOrDefaultAsync(content => content.Hash == contentHash, cancel);
        return content is null ? null : snapshots.Restore(content);
    }

    /// <summary>Returns the questions whose current version no learner has encountered.</summary>
    /// <remarks>Every encountered question has a snapshot keyed by hash, so no answers need to be read.</remarks>
    public async Task<IReadOnlyList<Question>> ListUnseen(
        IReadOnlyCollection<Question> questions, CancellationToken cancel = default)
    {
        var hashes = questions.Select(question => question.ContentHash).ToList();
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var seenHashes = await db.Contents
            .Where(content => hashes.Contains(content.Hash))
            .Select(content => content.Hash)
            .ToHashSetAsync(StringComparer.Ordinal, cancel);
        return [.. questions.Where(question => !seenHashes.Contains(question.ContentHash))];
    }
}
