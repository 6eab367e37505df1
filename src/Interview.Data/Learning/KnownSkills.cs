using System.Collections.Immutable;
using Interview.Practice.Learning;
using Microsoft.Extensions.Caching.Memory;

namespace Interview.Data.Learning;

/// <summary>
/// Caches learners' per-question skill records for display. New answers apply immediately; other changes, such as
/// settings, apply within a minute.
/// </summary>
public sealed class KnownSkills : IDisposable
{
    private const int MaxCachedSkills = 500_000;

    private static readonly TimeSpan CacheDuration = TimeSpan.FromMinutes(1);

    private readonly Learners _learners;
    private readonly MemoryCache _cache = new(new MemoryCacheOptions { SizeLimit = MaxCachedSkills });

    internal KnownSkills(Learners learners)
    {
        _learners = learners;
    }

    /// <summary>Returns a learner's skill record for each answered question, keyed by question ID.</summary>
    /// <param name="state">The learner's state, or null if no learner exists yet.</param>
    public async Task<IReadOnlyDictionary<string, SkillRecord>> GetForUser(
        LearnerState? state, CancellationToken cancel = default)
    {
        if (state?.AnswerVersion is null)
        {
            return ImmutableDictionary<string, SkillRecord>.Empty;
        }

        var key = (state.User, state.AnswerVersion);
        if (!_cache.TryGetValue(key, out IReadOnlyDictionary<string, SkillRecord>? skills))
        {
            var learner = await _learners.Read(state.User, cancel);
            skills = learner.Answers.Skills;
            _cache.Set(key, skills, new MemoryCacheEntryOptions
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
