using System.Collections.Immutable;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Microsoft.Extensions.Caching.Memory;

namespace Interview.Data.Code;

/// <summary>Validates teams' coding exercises with the judge, as <c>lint</c> does for the question bank.</summary>
public sealed class ExerciseProofs(IJudgeQueue queue) : IDisposable
{
    private const int MaxCacheSize = 1000;

    private readonly MemoryCache _cache = new(new MemoryCacheOptions { SizeLimit = MaxCacheSize });

    /// <summary>Returns the errors that the judge finds in a coding exercise; empty for other question types.</summary>
    /// <param name="author">The user who's waiting for the result.</param>
    public async Task<ImmutableArray<Fault>> FindFaults(
        Guid author, Question question, CancellationToken cancel = default)
    {
        if (question is not CodeQuestion exercise)
        {
            return [];
        }

        var faults = _cache.Get<Fault[]>(exercise.ContentHash)
            ?? await queue.Run(author, stop => exercise.Prove(stop).ToArray(), cancel);
        if (faults is null)
        {
            return [new Fault($"questions/{exercise.Id}.md", 1, "The judge is busy.", "Try again in a moment.")];
        }

        _cache.Set(exercise.ContentHash, faults, new MemoryCacheEntryOptions { Size = 1 });
        return [.. faults];
    }

    /// <summary>
    /// Returns one message per error in the questions, and per exercise that the judge was too busy for.
    /// </summary>
    public async Task<ImmutableArray<string>> DescribeFaults(
        Guid author, IEnumerable<Question> questions, CancellationToken cancel = default)
    {
        var problems = ImmutableArray.CreateBuilder<string>();
        foreach (var question in questions)
        {
            var faults = await FindFaults(author, question, cancel);
            problems.AddRange(faults.Select(fault => $"“{question.Title}”: {fault.Problem} {fault.Advice}"));
        }

        return problems.ToImmutable();
    }

    /// <inheritdoc/>
    public void Dispose() => _cache.Dispose();

    /// <summary>Determines whether the judge finds no errors in any of the questions.</summary>
    internal async Task<bool> AreValid(Guid author, IEnumerable<Question> questions, CancellationToken cancel)
    {
        foreach (var question in questions)
        {
            var faults = await FindFaults(author, question, cancel);
            if (!faults.IsEmpty)
            {
                return false;
            }
        }

        return true;
    }
}
