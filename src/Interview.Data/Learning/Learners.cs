using Interview.Data.Preferences;
using Interview.Practice.Learning;

namespace Interview.Data.Learning;

/// <summary>Loads learners' progress from a projection of their answers.</summary>
public sealed class Learners : IDisposable
{
    private readonly AnswerProjection<AnswerSummary> _projection;
    private readonly QuestionRatings _ratings;
    private readonly SavedSettings _settings;

    internal Learners(AnswerLog log, QuestionRatings ratings, SavedSettings settings, TimeProvider time)
    {
        _projection = new(log, time, summary => summary.Size);
        _ratings = ratings;
        _settings = settings;
    }

    /// <summary>Loads a learner's current settings, answer summary, and skill record.</summary>
    public async Task<Learner> Read(Guid user, CancellationToken cancel = default)
    {
        var (settings, days) = await _settings.Load(user, cancel);
        var empty = new AnswerSummary(settings, days, TimeZones.Find(settings.TimeZone) ?? TimeZoneInfo.Utc);
        var (earlier, recent) =
            await _projection.Read(user, empty.Inputs, empty, (summary, added) => summary.Add(added), cancel);
        var answers = earlier.Add(recent);
        return new Learner(settings, answers, answers.ToRecord(await _ratings.Read(cancel)));
    }

    /// <inheritdoc/>
    public void Dispose() => _projection.Dispose();
}

/// <summary>A learner's settings and history, as used by the practice and progress pages.</summary>
/// <param name="Record">The skill record derived from the answers.</param>
public sealed record Learner(LearnerSettings Settings, AnswerSummary Answers, LearnerRecord Record);
