using Interview.Practice.Estimates;

namespace Interview.Practice.Coaching;

/// <summary>Orders the topics that haven't been visited today.</summary>
public sealed class TopicQueue(DateOnly day, StudyProgress progress, Countdown countdown, DayVisits visits)
{
    /// <summary>The usual share of the day that returning topics get while first visits wait.</summary>
    private const double UsualReturningShare = 2.0 / 3;

    /// <summary>About how long a first visit takes, with its lesson.</summary>
    private const double FirstVisitMinutes = 7;

    /// <summary>The final days start no topics outside the plan.</summary>
    private const int FinalDays = 2;

    private readonly HashSet<string> _visited =
        visits.All.Select(visit => visit.Subject).ToHashSet(StringComparer.Ordinal);

    /// <summary>The topics that were missed in a quiz, an exam, or a mock, and wait for their first visit.</summary>
    public IEnumerable<string> Missed => progress.Topics.Select(topic => topic.Slug)
        .Where(topic => progress.GetStanding(topic) == TopicStanding.Shaky && !progress.WasVisited(topic))
        .Where(IsLeft);

    /// <summary>What the schedule brings back: the plan's topics first, and in each group the misses first.</summary>
    public IEnumerable<string> Due =>
        from subject in progress.Topics.Select(topic => topic.Slug)
            .Union(progress.Cards.Keys, StringComparer.Ordinal)
            .Except(FirstVisits.Select(first => first.Subject), StringComparer.Ordinal)
        where IsLeft(subject) && !progress.IsExcluded(subject)
        let dates = progress.FindReturn(subject)
        where dates?.BackOn <= day
        let wait = dates.Value.BackOn.DayNumber - dates.Value.AskedOn.DayNumber
        orderby progress.Syllabus.FindTopic(subject) is { IsRequired: false }, wait, dates.Value.AskedOn
        select subject;

    private bool AreInterviewsOver => countdown.Interview is null && !progress.Goal.Interviews.IsEmpty;

    /// <summary>Returning topics get less if a preset's first visits need the time before the final days.</summary>
    private double ReturningShare
    {
        get
        {
            var needed = progress.Unvisited.Count(topic => topic.IsInPreset) * FirstVisitMinutes;
            var available = Math.Max(1.0, countdown.GetDaysLeft(day) - FinalDays) * progress.Goal.Minutes;
            return Math.Min(UsualReturningShare, 1 - (needed / available));
        }
    }

    /// <summary>The misses, then the plan's new topics, and then the rest, each in teaching order.</summary>
    private List<(string Subject, VisitReason Reason)> FirstVisits => field ??=
    [
        .. Missed.Select(topic => (topic, VisitReason.Missed)),
        .. from topic in AreInterviewsOver ? [] : progress.Unvisited
           let standing = progress.GetStanding(topic.Slug)
           where standing != TopicStanding.Shaky && IsLeft(topic.Slug)
           let reason = standing == TopicStanding.New ? VisitReason.New : VisitReason.Known
           orderby reason
           select (topic.Slug, reason),
    ];

    /// <summary>Lists what to visit, the next one first. The order changes with every visit.</summary>
    public IEnumerable<(string Subject, VisitReason Reason)> List()
    {
        var due = Due.Select(subject => (Subject: subject, VisitReason.Due));
        var returned = visits.All.Where(visit => visit.Reason == VisitReason.Due).Sum(visit => visit.Minutes);
        var scheduled = returned <= ReturningShare * visits.Minutes ? due.Concat(FirstVisits) : FirstVisits.Concat(due);
        return scheduled.Concat(ListForSpareTime()).DistinctBy(next => next.Subject, StringComparer.Ordinal);
    }

    private IEnumerable<(string Subject, VisitReason Reason)> ListForSpareTime()
    {
        if (AreInterviewsOver)
        {
            return [];
        }

        var early =
            from topic in progress.PlanTopics
            where IsLeft(topic.Slug) && progress.GetStanding(topic.Slug) is TopicStanding.Shaky or TopicStanding.Started
            orderby progress.Answers[topic.Slug].Last.Day
            select (topic.Slug, VisitReason.Early);
        var others =
            from topic in countdown.GetDaysLeft(day) > FinalDays ? progress.Topics : []
            where IsLeft(topic.Slug) && !progress.HasStarted(topic.Slug)
            where topic.Questions.Any(question => question.Level <= progress.Goal.Level + 1)
            select (topic.Slug, VisitReason.New);
        return early.Concat(others);
    }

    private bool IsLeft(string subject) => !_visited.Contains(subject);
}
