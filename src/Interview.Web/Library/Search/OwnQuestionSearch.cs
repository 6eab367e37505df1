using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using Interview.Data.Questions;
using Interview.Questions;
using Microsoft.Extensions.Caching.Memory;

namespace Interview.Web.Library.Search;

/// <summary>Searches the questions that a learner added, and never anyone else's.</summary>
[SuppressMessage("Design", "CA1001", Justification = "Its cache holds only memory, and goes with its bank.")]
internal sealed class OwnQuestionSearch(OwnQuestions own, QuestionBank bank)
{
    private const int MaxCacheSize = 20_000;

    private readonly MemoryCache _searches = new(new MemoryCacheOptions { SizeLimit = MaxCacheSize });

    /// <summary>Gets the search over a learner's own current questions.</summary>
    /// <param name="learner">The learner, or null before there is one.</param>
    public async Task<BankSearch> GetForLearner(Guid? learner, CancellationToken cancel = default)
    {
        var questions = await own.ListForUser(learner, cancel);

        // Cache the index, so that it isn't rebuilt on each keystroke.
        var key = learner ?? Guid.Empty;
        if (_searches.TryGetValue(key, out CachedSearch? cached) && cached!.Questions.SequenceEqual(questions))
        {
            return cached.Search;
        }

        var search = BankSearch.CreateFor(questions, bank);
        _searches.Set(
            key,
            new CachedSearch(questions, search),
            new MemoryCacheEntryOptions { Size = questions.Length + 1 });
        return search;
    }

    private sealed record CachedSearch(ImmutableArray<Question> Questions, BankSearch Search);
}
