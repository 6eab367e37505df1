using Interview.Practice.Estimates;

namespace Interview.Practice.Coaching;

/// <summary>The one schedule that decides when a topic, or one of the learner's own questions, comes back.</summary>
public static class TopicSchedule
{
    private const int DaysUntilSolid = 2;

    /// <summary>A topic waits this long once it's solid. FSRS lengthens the later waits.</summary>
    private const int MinDaysWhenSolid = 7;

    /// <summary>Finds when a subject was last asked and when it comes back, or returns null if it's new.</summary>
    public static (DateOnly AskedOn, DateOnly BackOn)? FindReturn(this StudyProgress progress, string subject)
    {
        var card = progress.Cards.GetValueOrDefault(subject);
        if (!progress.Answers.TryGetValue(subject, out var answers))
        {
            return card is null ? FindCheck(progress, subject) : (card.Last.Day, card.DueOn);
        }

        var day = answers.Last.Day;
        if (answers.MissedOn == day)
        {
            return (day, day.AddDays(1));
        }

        if (progress.GetStanding(subject) != TopicStanding.Solid)
        {
            return (day, day.AddDays(DaysUntilSolid));
        }

        var earliest = day.AddDays(MinDaysWhenSolid);
        var wasSolidBefore = progress.Estimates.FindStandingDay(subject) < day;
        return (day, wasSolidBefore && card?.DueOn > earliest ? card.DueOn : earliest);
    }

    /// <summary>"I know this" skips a topic's first visit, but the topic is asked later.</summary>
    private static (DateOnly, DateOnly)? FindCheck(StudyProgress progress, string topic) =>
        progress.FindActionDate(StudyActionKind.Skipped, topic) is { } day ? (day, day.AddDays(DaysUntilSolid)) : null;
}
