using System.Collections.Immutable;
using Interview.Practice.Estimates;

namespace Interview.Practice.Coaching;

/// <summary>A learner's day, as a pure function of their history: its list, its visits, and what comes after.</summary>
/// <remarks>
/// A click within a visit needs only the progress, so everything else is computed when it's asked for.
/// content/docs/study-reference.md has the rules in words.
/// </remarks>
public sealed class CoachedDay(Syllabus syllabus, Goal goal, StudyHistory history, DateOnly today)
{
    /// <summary>About how long a visit takes, on average.</summary>
    private const int UsualVisitMinutes = 4;

    public DateOnly Date => today;

    public Countdown Countdown { get; } = Countdown.Of(goal, today);

    /// <summary>The learner's progress, including today. After travel west, work can be dated even later.</summary>
    public StudyProgress Progress { get; } = StudyProgress.Of(syllabus, goal, history, _ => true);

    /// <summary>The learner's progress before today.</summary>
    public StudyProgress Morning => field ??= StudyProgress.Of(syllabus, goal, history, day => day < today);

    public DayVisits Visits => history.Visits;

    public VisitPlanner Planner => new(today, Progress, Countdown, () => Planned[Activity.Topics]?.Minutes ?? 0);

    /// <summary>The topics that today hasn't visited yet.</summary>
    public TopicQueue Queue => field ??= new TopicQueue(today, Progress, Countdown, Visits);

    /// <summary>Today's list, with what's done checked off.</summary>
    public DayList List => field ??= Mark(Planned);

    /// <summary>The days ahead, and what won't fit in them.</summary>
    public Outlook Outlook => field ??= Outlook.Forecast(this);

    /// <summary>The likely score on the next exam, or null until half of its topics have an answer.</summary>
    public (int From, int To)? ExamRange => ExamForecast.Predict(Progress.Estimates, Progress.ExamTopics);

    /// <summary>The shaky topics: the round's first, and in each group the one with the lowest chance.</summary>
    public IEnumerable<string> ShakyTopics => Progress.AnsweredTopics
        .Where(topic => Progress.GetStanding(topic) == TopicStanding.Shaky)
        .OrderByDescending(syllabus.IsInRound)
        .ThenBy(Progress.Estimates.GetChance);

    /// <summary>The misconceptions shown on topics that aren't solid, the latest first.</summary>
    public IEnumerable<string> Misconceptions =>
        from mistake in Progress.Mistakes.Values
        where mistake.AvoidedOn is null && !Progress.IsExcluded(mistake.Topic)
        where Progress.GetStanding(mistake.Topic) != TopicStanding.Solid
        orderby mistake.MadeOn descending
        select mistake.Name;

    /// <summary>The slug of the design to take next, or null.</summary>
    public string? NextDesign => DesignDays.FindNext(Progress);

    /// <summary>The name of the coding exercise to take next, or null.</summary>
    public string? NextExercise => CodingDays.ListUnsolved(Progress).FirstOrDefault()?.Name;

    /// <summary>Which day of the plan it is, from 1. Without a date, only days with studying count.</summary>
    public int Number => Countdown.Interview is null
        ? Progress.StudiedOn.Count(day => day < today) + 1
        : Countdown.Days.Length - Countdown.GetDaysLeft(today) + 1;

    /// <summary>Whether the learner has finished the day, or has said "That's it for today".</summary>
    public bool IsEnded => Progress.FindActionDate(StudyActionKind.Ended) == today;

    /// <summary>Whether the learner is returning after missing a study day.</summary>
    public bool IsBack => Progress.StudiedOn.Where(day => day < today).Max(day => (DateOnly?)day) is { } last
        && Countdown.Days.Any(day => day > last && day < today);

    /// <summary>The open gaps from interviews, including today's.</summary>
    public ImmutableArray<StudyGap> Gaps => [.. DayPlanner.ListGaps(Progress)];

    /// <summary>The topics that were answered or set aside, most frequently asked first.</summary>
    public ImmutableArray<string> StartedTopics =>
        [.. Progress.Topics.Select(topic => topic.Slug).Where(Progress.HasStarted)];

    /// <summary>One question for each topic that comes back today, as far as a day has time for them.</summary>
    public IEnumerable<string> DueQuestions => IsEnded || DayPlanner.IsDayOff(today, goal, Countdown)
        ? []
        : Queue.Missed.Concat(Queue.Due)
            .Select(subject => Planner.Steps.FindQuestion(subject))
            .OfType<string>()
            .Take(goal.Minutes / VisitPlanner.MinMinutes);

    /// <summary>The plan's exam and mock, each with its day, while they're still ahead.</summary>
    public IEnumerable<(Activity Activity, DateOnly Day)> Milestones =>
        new FixedItems(Progress, Countdown).ListDates().Where(milestone => milestone.Day > today);

    private DayList Planned => field ??= DayPlanner.Plan(today, AddTodaysGaps(Morning), Countdown);

    /// <summary>Simulates the days after today, only as far as they're enumerated.</summary>
    public IEnumerable<DayList> SimulateNextDays() => Outlook.Simulate(this, Progress.Copy()).Skip(1);

    /// <summary>Predicts the visits of the open sitting, or else of the next one. Answers can change them.</summary>
    public IEnumerable<Visit> PredictSitting()
    {
        var progress = Progress.Copy();
        var planner = new VisitPlanner(today, progress, Countdown, () => Planned[Activity.Topics]?.Minutes ?? 0);
        return new ExpectedLearner(progress, Countdown).DoSitting(today, planner, Visits).Sitting;
    }

    /// <summary>
    /// Until the learner begins the list, it also takes in the follow-ups of today's mocks. Those of its own mock
    /// mustn't change it, even if the learner opened that elsewhere.
    /// </summary>
    private StudyProgress AddTodaysGaps(StudyProgress morning)
    {
        var start = history.StartedAt ?? DateTimeOffset.MaxValue;
        var gaps = history.Gaps.Where(gap => gap.Day >= today && gap.FoundAt <= start).ToList();
        if (gaps.Count == 0 || DayPlanner.Plan(today, morning, Countdown)[Activity.TimedDesign] is not null)
        {
            return morning;
        }

        var updated = morning.Copy();
        gaps.ForEach(updated.Apply);
        return updated;
    }

    private DayList Mark(DayList list)
    {
        // A sitting that the learner added to a full day, or to a day off, is listed too.
        if (list[Activity.Topics] is null && !Visits.All.IsEmpty)
        {
            var added = list.Items.Add(new DayItem(Activity.Topics, [], Minutes: 0));
            list = list with { Items = [.. added.OrderBy(item => item.Activity)] };
        }

        var marked = list with { Items = [.. list.Items.Select(new CompletionChecker(today, Progress).Mark)] };
        return list[Activity.Topics] is { } topics ? marked.WithTopics(MarkTopics(topics)) : marked;
    }

    /// <summary>Returns null if the day has no topic to visit.</summary>
    private DayItem? MarkTopics(DayItem topics)
    {
        if (Visits.Open is null && !Planner.HasSittingLeft(Visits))
        {
            return Visits.All.IsEmpty ? null : topics with { Minutes = Visits.Minutes, Progress = 1 };
        }

        var enoughToFill = (int)topics.Minutes;
        var possible = Visits.Minutes + (UsualVisitMinutes * Queue.List().Take(enoughToFill).Count());
        var isExtra = topics.Minutes - (Visits.Minutes - Visits.SittingMinutes) < VisitPlanner.MinMinutes;
        var left = isExtra ? DayVisits.SittingLength - Visits.SittingMinutes : 0;
        var minutes = Math.Max(
            Math.Min(topics.Minutes, possible), Visits.Minutes + Math.Max(left, VisitPlanner.MinMinutes));
        return topics with { Minutes = minutes, Progress = Visits.Minutes / minutes };
    }
}
