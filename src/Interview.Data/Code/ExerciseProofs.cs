using System.Collections.Immutable;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Microsoft.Extensions.Caching.Memory;

namespace Interview.Data.Code;

/// <summary>Proves the exercises that teams write, as <c>lint</c> proves those of the bank.</summary>
public sealed class ExerciseProofs : IDisposable
{
    private const int MaxCacheSize = 1000;

    private readonly MemoryCache _proved = new(new MemoryCacheOptions { SizeLimit = MaxCacheSize });
    private readonly IJudgeQueue _queue;

    internal ExerciseProofs(IJudgeQueue queue)
    {
        _queue = queue;
    }

    /// <summary>What the judge contradicts in a question; nothing for one that isn't an exercise.</summary>
    /// <param name="author">Who waits for it.</param>
    /// <param name="question">The question.</param>
    public async Task<ImmutableArray<Fault>> Faults(Guid author, Question question, CancellationToken cancel = default)
    {
        if (question is not CodeQuestion exercise)
        {
            return [];
        }

        var faults = _proved.Get<Fault[]>(exercise.ContentHash)
            ?? await _queue.Run(author, stop => exercise.Prove(stop).ToArray(), cancel);
        return faults is null
            ? [new Fault($"questions/{exercise.Id}.md", 1, "The judge is busy.", "Try again in a moment.")]
            : [.. _proved.Set(exercise.ContentHash, faults, new MemoryCacheEntryOptions { Size = 1 })];
    }

    /// <summary>One line for each error in the questions, or for each exercise that found the judge busy.</summary>
    public async Task<ImmutableArray<string>> DescribeFaults(
        Guid author, IEnumerable<Question> questions, CancellationToken cancel = default)
    {
        var problems = ImmutableArray.CreateBuilder<string>();
        foreach (var question in questions)
        {
            var faults = await Faults(author, question, cancel);
            problems.AddRange(faults.Select(fault => $"“{question.Title}”: {fault.Problem} {fault.Advice}"));
        }

        return problems.ToImmutable();
    }

    /// <inheritdoc/>
    public void Dispose() => _proved.Dispose();

    /// <summary>Whether the judge finds no errors in any of the questions.</summary>
    internal async Task<bool> AreValid(Guid author, IEnumerable<Question> questions, CancellationToken cancel)
    {
        foreach (var question in questions)
        {
            if (!(await Faults(author, question, cancel)).IsEmpty)
            {
                return false;
            }
        }

        return true;
    }
}
