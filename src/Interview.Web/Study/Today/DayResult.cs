using System.Collections.Immutable;
using Interview.Data.Mocks;
using Interview.Practice.Coaching;
using Interview.Practice.Estimates;

namespace Interview.Web.Study.Today;

/// <summary>A learner's daily scores, and what they gained and missed today.</summary>
internal sealed class DayResult(DailyPlan day, ImmutableArray<ShortInterview> interviews)
{
    /// <summary>Each day's first tries at closed questions and at the drills of ten-minute interviews.</summary>
    public ImmutableSortedDictionary<DateOnly, DayScore> Scores => field ??= DrillAnswers
        .Aggregate(Progress.Scores, (scores, answer) => scores.Add(answer.Day, !answer.IsMissed))
        .ByDay;

    public DayScore? Score => Scores.GetValueOrDefault(day.Date);

    public List<DayAnswer> MissedQuestions => [.. Progress.Scores.LatestMisses.Where(miss => miss.Day == day.Date)];

    /// <summary>The transcript of today's first missed drill, or null.</summary>
    public string? MissedDrillUrl => DrillAnswers
        .Where(answer => answer.Day == day.Date && answer.IsMissed)
        .Select(answer => $"/speak/guide/{answer.Interview.Topic}?number={answer.Interview.Number}#curveball")
        .FirstOrDefault();

    /// <summary>The topics whose last answer before today was a miss, and that had no miss today.</summary>
    public IEnumerable<string> CorrectedTopics => Progress.AnsweredTopics
        .Where(topic => Morning.WasMissedLast(topic) && !Progress.Estimates.WasMissedLast(topic))
        .Where(topic => !MissedQuestions.Exists(miss => day.Syllabus.TopicOf(miss.Question) == topic));

    public IEnumerable<string> NewlySolidTopics => Progress.AnsweredTopics
        .Where(topic => Morning.GetStanding(topic) != TopicStanding.Solid)
        .Where(topic => Progress.Estimates.GetStanding(topic) == TopicStanding.Solid);

    /// <summary>The topic of a ten-minute interview that was finished today, or null.</summary>
    public string? InterviewTopic => interviews.FirstOrDefault(interview => interview.FinishedOn == day.Date)?.Topic;

    private StudyProgress Progress => day.Coached.Progress;

    private TopicEstimates Morning => day.Coached.MorningEstimates;

    /// <summary>An interview's short question isn't listed, because it's already among the learner's answers.</summary>
    private IEnumerable<(ShortInterview Interview, DateOnly Day, bool IsMissed)> DrillAnswers =>
        from interview in interviews
        from answer in interview.Answers
        where answer.Step is ShortInterviewStep.Prediction or ShortInterviewStep.Fix
        let date = answer.At is { } at ? day.Learner.Answers.GetDay(at) : interview.FinishedOn
        where date is not null
        select (interview, date.Value, answer.IsMissed);
}
