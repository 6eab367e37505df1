using Interview.Data.Model;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Sessions;

/// <summary>Finds which questions any learner has answered, been given in a quiz, or saved offline.</summary>
public sealed class SeenQuestions(IDbContextFactory<InterviewDb> contexts)
{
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
