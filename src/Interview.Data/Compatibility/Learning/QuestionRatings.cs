using System.Collections.Frozen;
using Interview.Data.Model;
using Interview.Data.Writing;
using Interview.Practice.Learning;
using Interview.Practice.Ratings;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Learning;

/// <summary>Stores question difficulty ratings, which are derived from all answers and can be rebuilt.</summary>
public sealed class QuestionRatings
{
    /// <summary>The level of a question that's no longer in the bank.</summary>
    private const int DefaultLevel = 3;

    private readonly ITransactionRunner _transactions;
    private readonly IDbContextFactory<InterviewDb> _contexts;
    private readonly IQuestionSource _bank;
    private readonly AnswerLog _log;
    private readonly ILogger<QuestionRatings> _logger;
    private FrozenDictionary<string, Rating>? _cached;

    internal QuestionRatings(
        ITransactionRunner transactions,
        IDbContextFactory<InterviewDb> contexts,
        IQuestionSource bank,
        AnswerLog log,
        ILogger<QuestionRatings> logger)
    {
        _transactions = transactions;
        _contexts = contexts;
        _bank = bank;
        _log = log;
        _logger = logger;
    }

    /// <summary>Returns a lookup of difficulty by question ID. An unrated question gets its level's default.</summary>
    public async Task<Func<string, Rating>> Read(CancellationToken cancel = default)
    {
        var ratings = _cached ??= await ReadAll(cancel);
        return question => ratings.TryGetValue(question, out var rating) ? rating : GetInitialRating(question);
    }

    /// <summary>Recomputes every question's rating from all answers, and returns the number that changed.</summary>
    /// <remarks>
    /// Learners are processed one at a time, each with their answers in order. A question's difficulty is constant, so
    /// the order of learners doesn't matter. Ten million answers take about a minute.
    /// </remarks>
    /// <param name="cancel">Cancels the rebuild, leaving the ratings unchanged.</param>
    public async Task<int> Rebuild(CancellationToken cancel = default)
    {
        var rated = new Dictionary<string, Rating>(StringComparer.Ordinal);
        foreach (var user in await ListLearnerIds(cancel))
        {
            await WorkItem.Run(_logger, user, async () => Rate(await _log.ListForUser(user, cancel), rated), cancel);
        }

        var before = await ReadAll(cancel);
        await _transactions.Run(db => Write(db, rated), cancel);
        _cached = rated.ToFrozenDictionary(StringComparer.Ordinal);
        var addedOrChanged =
            rated.Count(pair => !before.TryGetValue(pair.Key, out var previous) || previous != pair.Value);
        var removed = before.Keys.Count(question => !rated.ContainsKey(question));
        return addedOrChanged + removed;
    }

    private static async Task<int> Write(InterviewDb db, Dictionary<string, Rating> rated)
    {
        await db.QuestionRatings.ExecuteDeleteAsync();
        db.QuestionRatings.AddRange(rated.Select(rating => new QuestionRatingRow
        {
            QuestionId = rating.Key,
            Value = rating.Value.Value,
            Deviation = rating.Value.Deviation,
            Volatility = rating.Value.Volatility,
        }));
        return await db.SaveChangesAsync();
    }

    private void Rate(IReadOnlyList<PastAnswer> answers, Dictionary<string, Rating> rated)
    {
        var learnerRating = Rating.Start;
        var lastAt = answers.Count > 0 ? answers[0].At : default;
        foreach (var answer in answers)
        {
            var questionRating =
                rated.TryGetValue(answer.Question, out var rating) ? rating : GetInitialRating(answer.Question);
            var daysAway = Math.Max(0, (answer.At - lastAt).TotalDays);
            (learnerRating, rated[answer.Question]) =
                QuestionRating.AfterAnswer(learnerRating, questionRating, answer.FirstScore, daysAway);
            lastAt = answer.At;
        }
    }

    private Rating GetInitialRating(string question) =>
        QuestionRating.OfLevel(_bank.Find(question)?.Level ?? DefaultLevel);

    private async Task<List<Guid>> ListLearnerIds(CancellationToken cancel)
    {
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        return await db.Users.OrderBy(user => user.Id).Select(user => user.Id).ToListAsync(cancel);
    }

    private async Task<FrozenDictionary<string, Rating>> ReadAll(CancellationToken cancel)
    {
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        var rows = await db.QuestionRatings.ToListAsync(cancel);
        return rows.ToFrozenDictionary(
            row => row.QuestionId, row => new Rating(row.Value, row.Deviation, row.Volatility), StringComparer.Ordinal);
    }
}
