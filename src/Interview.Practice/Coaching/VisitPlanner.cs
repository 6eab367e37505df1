namespace Interview.Practice.Coaching;

/// <summary>Moves a day's visits forward, one step at a time.</summary>
/// <param name="progress">The learner's progress, including today.</param>
/// <param name="getMinutes">Gets the day's minutes for topics. It's called only between two visits.</param>
public sealed class VisitPlanner(DateOnly day, StudyProgress progress, Countdown countdown, Func<double> getMinutes)
{
    /// <summary>With less time than this, no visit begins.</summary>
    internal const int MinMinutes = 3;

    /// <summary>A sitting ends with the first visit that passes this many minutes.</summary>
    private const int SittingEnd = 8;

    public VisitSteps Steps { get; } = new(day, progress);

    /// <summary>Whether the day has the time and a topic for another sitting.</summary>
    public bool HasSittingLeft(DayVisits visits) => HasTimeAfter(visits.Minutes) && BeginVisit(visits) is not null;

    /// <summary>Begins a sitting, even if the day's time is up. Nothing changes if no topic is left.</summary>
    public DayVisits BeginSitting(DayVisits visits) =>
        BeginVisit(visits) is { } visit ? visits.Add(visit with { Sitting = visits.SittingNumber + 1 }) : visits;

    /// <summary>Finishes the open step. If that ends its visit, the sitting's next visit begins.</summary>
    public DayVisits FinishStep(DayVisits visits)
    {
        var after = visits.ReplaceLast(Steps.Finish(visits.Open!));
        if (after.Open is not null)
        {
            return after;
        }

        var next = (IsFull(after) ? null : BeginVisit(after)) ?? BeginSecondTry(after);
        return next is null ? after : after.Add(next with { Sitting = after.SittingNumber });
    }

    /// <summary>Replaces an open situation with the lesson, which leaves the situation for another day.</summary>
    public DayVisits TeachFirst(DayVisits visits) =>
        visits.Open is { Step.Kind: StepKind.Explain } visit && !Steps.CanFinish(visit)
            ? visits.ReplaceLast(visit with { Step = new VisitStep(StepKind.Read) })
            : visits;

    private bool HasTimeAfter(double minutes) => getMinutes() - minutes >= MinMinutes;

    /// <summary>A sitting that the learner began after the day's time was up gets its whole length.</summary>
    private bool IsFull(DayVisits visits) =>
        visits.SittingMinutes >= SittingEnd
        || visits.All[^1].Reason == VisitReason.SecondTry
        || (!HasTimeAfter(visits.Minutes) && HasTimeAfter(visits.Minutes - visits.SittingMinutes));

    private Visit? BeginVisit(DayVisits visits) => new TopicQueue(day, progress, countdown, visits).List()
        .Select(next => Steps.Begin(next.Subject, next.Reason))
        .FirstOrDefault(visit => visit is not null);

    private Visit? BeginSecondTry(DayVisits visits) => visits.Sitting
        .GroupBy(visit => visit.Subject, StringComparer.Ordinal)
        .Where(topic => topic.All(visit => visit.Reason != VisitReason.SecondTry))
        .Select(topic => Steps.BeginSecondTry(topic.Key))
        .FirstOrDefault(visit => visit is not null);
}
