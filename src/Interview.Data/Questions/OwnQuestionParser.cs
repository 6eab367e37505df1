using Interview.Questions;
using Interview.Questions.Kinds.Drills;
using Microsoft.Extensions.Caching.Memory;

namespace Interview.Data.Questions;

/// <summary>Parses learners' own questions and caches recent ones.</summary>
internal sealed class OwnQuestionParser(IQuestionSource bank) : IDisposable
{
    private const int MaxCacheSize = 10_000;

    private readonly MemoryCache _cache = new(new MemoryCacheOptions { SizeLimit = MaxCacheSize });

    /// <summary>Finds a recently parsed question by its content hash.</summary>
    public Question? FindCached(string hash) => _cache.Get<Question>(hash);

    /// <summary>Parses untrusted text.</summary>
    public QuestionParseResult Parse(string id, string text)
    {
        try
        {
            var question = bank.Restore(id, text);
            var isDrill = question is DrillQuestion;
            var hasSampleVariant = !isDrill && question.Family is not null;
            var variant = hasSampleVariant ? question.Draw(0) : null;
            if (OwnQuestionLimits.FindViolation(question) is { } violation)
            {
                return violation with { Variant = variant };
            }

            // A drill's scenario link is known to work. Other links are validated only for bank questions.
            if (!isDrill)
            {
                question = question with { Scenario = null, Check = null };
            }

            var size = question.Family?.Combinations ?? 1;
            _cache.Set(question.ContentHash, question, new MemoryCacheEntryOptions { Size = size });
            return new QuestionParseResult(question) { Variant = variant };
        }
        catch (UnreadableQuestionException e)
        {
            return new QuestionParseResult(null, e.Fault.Problem, e.Fault.Advice);
        }
    }

    public void Dispose() => _cache.Dispose();
}
