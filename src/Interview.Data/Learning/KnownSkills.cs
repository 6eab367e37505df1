using System.Collections.Immutable;
using Interview.Practice.Learning;
using Microsoft.Extensions.Caching.Memory;

namespace Interview.Data.Learning;

/// <summary>Caches learners' per-question skill records for display, until their revision changes.</summary>
public sealed class KnownSkills(Learners learners) : IDisposable
{
    private const int MaxCachedSkills = 500_000;

    private static readonly TimeSpan CacheDuration = TimeSpan.FromMinutes(1);

    private readonly MemoryCache _cache = new(new MemoryCacheOptions { SizeLimit = MaxCachedSkills });

    /// <summary>Returns a learner's skill record for each answered question, keyed by question ID.</summary>
    /// <param name="state">The learner's state, or null if no learner exists yet.</param>
    public async Task<IReadOnlyDictionary<string, SkillRecord>> GetForUser(
        LearnerState? state, CancellationToken cancel = default)
    {
        if (state is not { HasAnswers: true })
        {
            return ImmutableDictionary<string, SkillRecord>.Empty;
        }

        if (!_cache.TryGetValue(state.Revision, out IReadOnlyDictionary<string, SkillRecord>? skills))
        {
            var learner = await learners.Read(state.User, cancel);
            skills = learner.Answers.Skills;
            _cache.Set(state.Revision, skills, new MemoryCacheEntryOptions
            {
                AbsoluteExpirationRelativeToNow = CacheDuration,
                Size = skills.Count,
            });
        }

        return skills!;
    }

    /// <inheritdoc/>
    public void Dispose() => _cache.Dispose();
}
