using Interview.Data.Preferences;

namespace Interview.Data.Learning;

/// <summary>Loads learners' progress from a projection of their answers.</summary>
public sealed class Learners(AnswerLog log, SavedSettings savedSettings, TimeProvider time) : IDisposable
{
    private readonly AnswerProjection<AnswerSummary> _projection = new(log, time, summary => summary.Size);
    /// <summary>Loads a learner's current settings and the summary of their answers.</summary>
    internal async Task<Learner> Read(Guid user, CancellationToken cancel = default)
    {
        var (settings, days) = await savedSettings.Load(user, cancel);
        var empty = new AnswerSummary(settings, days, TimeZones.Find(settings.TimeZone) ?? TimeZoneInfo.Utc);
        var (earlier, recent) =
            await _projection.Read(user, empty.Inputs, empty, (summary, added) => summary.Add(added.Answers), cancel);
        return new Learner(settings, earlier.Add(recent.Answers));
    }

    /// <inheritdoc/>
    public void Dispose() => _projection.Dispose();
}

/// <summary>A learner's settings and history, as used by the practice and progress pages.</summary>
public sealed record Learner(LearnerSettings Settings, AnswerSummary Answers);
