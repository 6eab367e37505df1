using Interview.Data.Model;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Sessions;

/// <summary>Which questions anybody has met, in a quiz or by answering them on their own page.</summary>
public sealed class MetQuestions
{
    private readonly IDbContextFactory<InterviewDb> _contexts;

    internal MetQuestions(IDbContextFactory<InterviewDb> contexts)
    {
        _contexts = contexts;
    }

    /// <summary>Those that nobody has met as they read today.</summary>
    /// <param name="questions">The questions to look at.</param>
    /// <remarks>The text of every question that was met is kept under its hash, so no answer has to be read.</remarks>
    public async Task<IReadOnlyList<Question>> Missing(
        IReadOnlyCollection<Question> questions, CancellationToken cancel = default)
    {
        var hashes = questions.Select(question => question.ContentHash).ToList();
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        var met = await db.Contents
            .Where(content => hashes.Contains(content.Hash))
            .Select(content => content.Hash)
            .ToHashSetAsync(StringComparer.Ordinal, cancel);
        return [.. questions.Where(question => !met.Contains(question.ContentHash))];
    }
}
