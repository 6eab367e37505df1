using System.Globalization;
using Interview.Data.Plans;
using Interview.Practice.Coaching;
using Interview.Practice.Estimates;
using Interview.Questions;

namespace Interview.Web.Study.Today;

/// <summary>Converts between a plan's events and the keys of <see cref="FollowedPlan.Ticks"/>.</summary>
/// <remarks>A key is a verb, a date, and arguments, with spaces between them. The format is released.</remarks>
internal static class PlanEventFormat
{
    public static string Write(PlanEvent entry)
    {
        var date = PlanLog.FormatDate(entry.Date);
        string[] words = entry switch
        {
            DayTakenOff => ["off", date],
            InterviewScheduled => ["interview", date],
            InterviewDebriefed debrief => ["went", date, debrief.Verdict],
            InterviewQuestionSaved saved => ["asked", date, saved.QuestionId],
            RoundChosen chosen => ["round", date, $"{chosen.Round}"],
            ReviewsPaused => ["paused", date],
            TopicVisited visited => ["visit", date, .. WriteVisit(visited)],
            DayStarted => ["started", date],
            DayItemStarted item => ["began", date, item.ItemKey, item.SessionUrl],
            ActionTaken action => [$"{action.Kind}", date, action.Subject],
        };
        return string.Join(' ', words).TrimEnd();
    }

    /// <summary>Returns null for a key that's no event.</summary>
    public static PlanEvent? Parse(string key)
    {
        if (key.Split(' ') is not [var verb, var day, .. var words] || PlanLog.ParseDate(day) is not { } date)
        {
            return null;
        }

        return (verb, words) switch
        {
            ("off", _) => new DayTakenOff(date),
            ("interview", _) => new InterviewScheduled(date),
            ("went", _) => new InterviewDebriefed(date, string.Concat(words)),
            ("asked", [var id, ..]) => new InterviewQuestionSaved(date, id),
            ("round", [var name, ..]) when Enum.TryParse<RoundKind>(name, out var round) =>
                new RoundChosen(date, round),
            ("paused", _) => new ReviewsPaused(date),
            ("visit", _) => ParseVisit(date, words),
            ("started", _) => new DayStarted(date),
            ("began", [var item, var url, ..]) => new DayItemStarted(date, item, url),
            _ when Enum.TryParse<StudyActionKind>(verb, out var kind) =>
                new ActionTaken(date, kind, string.Concat(words)),
            _ => null,
        };
    }

    /// <summary>Adds and removes a plan's events atomically. Keys that are no events stay.</summary>
    public static Task UpdateLog(
        this FollowedPlans plans, Guid user, IEnumerable<PlanEvent> added, Func<PlanEvent, bool> isRemoved) =>
        plans.UpdateCompleted(user, [.. added.Select(Write)], key => Parse(key) is { } entry && isRemoved(entry));

    /// <summary>Writes, for example, <c>0 replication/quorum Missed Shaky 1 2 False Read</c>.</summary>
    private static string[] WriteVisit(TopicVisited visited)
    {
        var visit = visited.Visit;
        return
        [
            FormattableString.Invariant($"{visited.Index} {visit.Subject} {visit.Reason} {visit.Before}"),
            FormattableString.Invariant($"{visit.Sitting} {visit.Minutes:0.##} {visit.HasTaught}"),
            $"{visit.Step?.Kind} {visit.Step?.Question}",
        ];
    }

    private static TopicVisited? ParseVisit(DateOnly date, string[] words)
    {
        var culture = CultureInfo.InvariantCulture;
        if (words.Length < 7
            || !int.TryParse(words[0], culture, out var index)
            || !Enum.TryParse<VisitReason>(words[2], out var reason)
            || !Enum.TryParse<TopicStanding>(words[3], out var before)
            || !int.TryParse(words[4], culture, out var sitting)
            || !double.TryParse(words[5], culture, out var minutes))
        {
            return null;
        }

        var visit = new Visit(Subject: words[1], reason, before)
        {
            Sitting = sitting,
            Minutes = minutes,
            HasTaught = words[6] == bool.TrueString,
            Step = Enum.TryParse<StepKind>(words.ElementAtOrDefault(7), out var kind)
                ? new VisitStep(kind, string.Concat(words[8..]))
                : null,
        };
        return new TopicVisited(date, index, visit);
    }
}
