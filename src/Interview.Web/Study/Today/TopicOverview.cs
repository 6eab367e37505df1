using Interview.Playback.Formatting;
using Interview.Practice.Coaching;
using Interview.Practice.Estimates;
using Interview.Questions;

namespace Interview.Web.Study.Today;

/// <summary>The topics that Today and Progress count: the plan's, or without a plan, those that aren't new.</summary>
internal sealed class TopicOverview(QuestionBank bank, DailyPlan day)
{
    /// <summary>Whether the counted topics are the plan's.</summary>
    public bool IsRound => day.HasSchedule && Progress.Topics.Any(topic => topic.IsInRound);

    /// <summary>The slugs of the counted topics.</summary>
    public IReadOnlyList<string> Slugs =>
        field ??= [.. IsRound ? Progress.PlanTopics.Select(topic => topic.Slug) : Started.Select(topic => topic.Slug)];

    /// <summary>The topics that aren't new, and that the learner hasn't left out.</summary>
    public IEnumerable<Topic> Started => bank.Topics
        .Where(topic => Progress.GetStanding(topic.Slug) != TopicStanding.New && !Progress.IsExcluded(topic.Slug));

    public StandingCounts Counts => new(Slugs.Select(Progress.GetStanding));

    /// <summary>What pages call the counted topics, such as <c>42 topics</c>.</summary>
    public string Name => Numbers.Pluralize(Slugs.Count, "topic") + (IsRound ? "" : " so far");

    private StudyProgress Progress => day.Coached.Progress;
}
