using Interview.Practice.Coaching;

namespace Interview.Web.Study.Today;

/// <summary>The topics that Today counts: the round's, or without a plan, the answered ones.</summary>
internal sealed class TopicOverview(DailyPlan day)
{
    /// <summary>Whether the counted topics are the round's.</summary>
    public bool IsRound => day.HasSchedule && Progress.Topics.Any(topic => topic.IsInRound);

    /// <summary>The slugs of the counted topics.</summary>
    public IReadOnlyList<string> Slugs => field ??= IsRound ? Progress.ExamTopics : [.. Progress.AnsweredTopics];

    public StandingCounts Counts => StandingCounts.Of(Slugs.Select(Progress.Estimates.GetStanding));

    private StudyProgress Progress => day.Coached.Progress;
}
