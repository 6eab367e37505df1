using Interview.Playback.Formatting;
using Interview.Practice.Coaching;
using Interview.Practice.Estimates;

namespace Interview.Web.Study.Today;

/// <summary>The topics that Today and Progress count: the round's, or without a plan, the answered ones.</summary>
internal sealed class TopicOverview(DailyPlan day)
{
    /// <summary>Whether the counted topics are the round's.</summary>
    public bool IsRound => day.HasSchedule && Progress.Topics.Any(topic => topic.IsInRound);

    /// <summary>The slugs of the counted topics.</summary>
    public List<string> Slugs => field ??= IsRound ? Progress.ExamTopics : [.. Progress.AnsweredTopics];

    /// <summary>The counted topics, the weakest first and the new ones last.</summary>
    public List<TopicStatus> Topics => field ??= Sort(Slugs);

    /// <summary>The answered topics that aren't counted, the weakest first.</summary>
    public List<TopicStatus> Others => field ??=
        Sort(Progress.AnsweredTopics.Except(Slugs, StringComparer.Ordinal));

    public StandingCounts Counts => StandingCounts.Of(Slugs.Select(Progress.Estimates.GetStanding));

    /// <summary>The counts before today's answers.</summary>
    public StandingCounts MorningCounts => StandingCounts.Of(Topics.Select(GetMorningStanding));

    /// <summary>Such as <c>17 of your 43 topics are solid</c>.</summary>
    public string SolidText
    {
        get
        {
            var solid = Counts.Solid;
            var verb = solid == 1 ? "is" : "are";
            return $"{solid} of your {Numbers.Pluralize(Topics.Count, "topic")} {verb} solid";
        }
    }

    private StudyProgress Progress => day.Coached.Progress;

    /// <summary>Lists the counted topics that have changed today, grouped by the change, good news first.</summary>
    public IEnumerable<TopicChange> ListChanges() => Topics.Where(HasChanged)
        .GroupBy(topic => (topic.Standing, Label: DescribeChange(topic)), topic => topic.Slug)
        .Select(group => new TopicChange(group.Key.Label, group.Key.Standing, [.. group]))
        .OrderByDescending(change => change.Standing);

    public int CountOtherChanges() => Others.Count(HasChanged);

    private bool HasChanged(TopicStatus topic) => topic.Standing != GetMorningStanding(topic);

    private TopicStanding GetMorningStanding(TopicStatus topic) => day.Coached.MorningEstimates.GetStanding(topic.Slug);

    private string DescribeChange(TopicStatus topic) => (GetMorningStanding(topic), topic.Standing) switch
    {
        (_, TopicStanding.Solid) => "Now solid",
        (_, TopicStanding.Weak) => "Now weak",
        (TopicStanding.Weak, _) => "Up from weak",
        (TopicStanding.Solid, _) => "Down to shaky",
        _ => "Now shaky",
    };

    /// <summary>Sorts by standing, from weak to solid, but with the new topics last.</summary>
    private List<TopicStatus> Sort(IEnumerable<string> slugs) =>
    [
        .. slugs.Select(slug => TopicStatus.Of(Progress, slug))
            .OrderBy(topic => topic.Standing == TopicStanding.New)
            .ThenBy(topic => topic.Standing)
            .ThenBy(topic => Progress.Estimates.GetChance(topic.Slug)),
    ];
}

/// <summary>The topics that moved to a standing in the same way.</summary>
internal sealed record TopicChange(string Label, TopicStanding Standing, IReadOnlyList<string> Slugs);
