using Interview.Data.Preferences;
using Interview.Practice.Learning;
using Interview.Practice.Memory;

namespace Interview.Data.Learning;

/// <summary>An immutable aggregate of a learner's answers by question.</summary>
/// <param name="settings">The learner's settings.</param>
/// <param name="days">The learner's time zone history.</param>
/// <param name="timeZone">The time zone for dates, if that history is empty.</param>
public sealed class AnswerSummary(LearnerSettings settings, LearnerDays days, TimeZoneInfo timeZone)
{
    private Dictionary<string, SkillRecord> _skills = [with(StringComparer.Ordinal)];
    private OrderedDictionary<string, QuestionHistory> _questions = [with(StringComparer.Ordinal)];

    /// <summary>The number of answers.</summary>
    public int Count { get; private init; }

    /// <summary>The questions by ID, in the order of their first answers.</summary>
    public IReadOnlyDictionary<string, QuestionHistory> Questions => _questions;

    /// <summary>The latest result and the review state of each answered question, by ID.</summary>
    public IReadOnlyDictionary<string, SkillRecord> Skills => _skills;

    /// <summary>The spaced repetition scheduler.</summary>
    public SpacedRepetition Schedule { get; } = new(FsrsParameters.Default, settings.DesiredRetention);

    /// <summary>A key for everything that the summary depends on, besides answers.</summary>
    public object Inputs => (settings.DesiredRetention, settings.TimeZone, days.Source, timeZone.Id);

    /// <summary>The total number of entries, used for cache sizing.</summary>
    public int Size => _skills.Count + _questions.Count;

    /// <summary>Gets the learner's date at a moment.</summary>
    public DateOnly GetDay(DateTimeOffset at) => days.GetDay(at, timeZone);

    /// <summary>Returns a summary that also has these later answers, given oldest first.</summary>
    public AnswerSummary Add(IReadOnlyList<PastAnswer> answers)
    {
        var next = new AnswerSummary(settings, days, timeZone)
        {
            Count = Count + answers.Count,
            _skills = new(_skills, StringComparer.Ordinal),
            _questions = new(_questions, StringComparer.Ordinal),
        };
        var savedZone = TimeZones.Find(settings.TimeZone) ?? TimeZoneInfo.Utc;
        foreach (var answer in answers)
        {
            next.Apply(answer with { DayBegan = days.GetDayStart(answer.At, savedZone) });
        }

        return next;
    }

    private void Apply(PastAnswer answer)
    {
        var id = answer.Question;
        var day = GetDay(answer.At);
        _skills[id] = SkillRecord.After(_skills.GetValueOrDefault(id), answer, Schedule);
        var history = Questions.GetValueOrDefault(id) ?? new QuestionHistory(answer);
        _questions[id] = history.Add(answer, day);
    }
}
