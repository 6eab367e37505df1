using System.Collections.Immutable;

namespace Interview.Practice.Coaching;

/// <summary>A day's share of the core topics, which are scheduled before anything else.</summary>
/// <param name="Missed">The topics that were missed, and still have to be read.</param>
/// <param name="Untried">The topics to try.</param>
/// <param name="IsComplete">Whether this leaves no core topic for a later day.</param>
internal sealed record CoreWork(ImmutableArray<Gap> Missed, ImmutableArray<SyllabusTopic> Untried, bool IsComplete)
{
    /// <summary>The last days are meant for reviews, so the core should be covered before them.</summary>
    private const int ReviewDays = 2;

    public static CoreWork None { get; } = new([], [], IsComplete: true);

    /// <summary>Takes the uncovered core topics in order, as many as fit.</summary>
    /// <param name="daysLeft">The study days left, including this one.</param>
    /// <param name="minutes">The length of the day.</param>
    /// <param name="reviewMinutes">The part of it to leave for reviews, unless time is running out.</param>
    public static CoreWork Choose(StudyProgress standing, int daysLeft, double minutes, double reviewMinutes)
    {
        var uncovered = standing.UncoveredCore.ToList();
        var topicMinutes = standing.Pace.TopicMinutes;
        var minutesAtUsualPace = Math.Min(standing.Goal.Minutes * 2.0 / 3, NewTopics.MaxPerDay * topicMinutes);
        var isUrgent = uncovered.Sum(GetMinutes) > (daysLeft - ReviewDays) * minutesAtUsualPace;
        var free = isUrgent ? minutes : minutes - reviewMinutes;
        var maxUntried = isUrgent || uncovered.Sum(GetMinutes) <= free ? int.MaxValue : NewTopics.MaxPerDay;
        var missed = new List<Gap>();
        var untried = new List<SyllabusTopic>();
        foreach (var topic in uncovered)
        {
            free -= GetMinutes(topic);
            if (free < 0 || untried.Count == maxUntried)
            {
                break;
            }

            if (standing.FindTopicGap(topic.Slug) is { } gap)
            {
                missed.Add(gap);
            }
            else
            {
                untried.Add(topic);
            }
        }

        return new CoreWork([.. missed], [.. untried], missed.Count + untried.Count == uncovered.Count);

        double GetMinutes(SyllabusTopic topic) => standing.HasMet(topic.Slug) ? Gap.Minutes : topicMinutes;
    }
}
