using Interview.Practice.Estimates;

namespace Interview.Practice.Coaching;

/// <summary>Picks the topics to explain on a day. Only a topic whose take would count is picked.</summary>
internal sealed class ExplainDays(DateOnly day, StudyProgress progress)
{
    /// <summary>The time that a day sets aside, unless more failed takes are due.</summary>
    public const int UsualMinutes = 10;

    public const int TakeMinutes = 3;

    /// <summary>A topic is recent for this many days after an answer.</summary>
    private const int RecentDays = 2;

    /// <summary>The time that the failed takes need.</summary>
    public int FailedMinutes =>
        TakeMinutes * Available.Count(topic => progress.Estimates.FailedTakes.Contains(topic.Slug));

    private List<SyllabusTopic> Available => field ??=
    [
        .. progress.Topics.Where(topic => !topic.Situations.IsEmpty && progress.GetTakeSchedule(topic).NextDay <= day),
    ];

    /// <summary>Picks the failed topics, and then weak or recent ones, preferably without a take.</summary>
    /// <param name="todaysSubjects">The topics that the day teaches or reviews first.</param>
    /// <returns>One item, or none if there's no time or no such topic.</returns>
    public DayItem[] Plan(double minutes, IReadOnlySet<string> todaysSubjects)
    {
        var ranked =
            from topic in Available
            let isFailed = progress.Estimates.FailedTakes.Contains(topic.Slug)
            let isToday = todaysSubjects.Contains(topic.Slug)
            let answeredOn = progress.Answers.GetValueOrDefault(topic.Slug)?.Last.Day
            where isFailed || isToday || answeredOn is not null
            let isRecent = isToday || answeredOn >= day.AddDays(-RecentDays)
            let isWeak = progress.Estimates.GetStanding(topic.Slug) == TopicStanding.Weak
            orderby isFailed descending, isRecent || isWeak descending,
                progress.FindActionDate(StudyActionKind.Interviewed, topic.Slug), topic.IsInRound descending,
                isWeak descending, answeredOn descending
            select topic.Slug;
        var topics = ranked.Take((int)(minutes / TakeMinutes)).ToList();
        return topics.Count == 0 ? [] : [new DayItem(Activity.Explain, [.. topics], topics.Count * TakeMinutes)];
    }
}
