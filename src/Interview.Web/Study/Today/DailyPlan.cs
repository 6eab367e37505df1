using System.Collections.Immutable;
using Interview.Data.Learning;
using Interview.Data.Plans;
using Interview.Mocks.Sessions;
using Interview.Practice.Coaching;
using Interview.Practice.Explain;
using Interview.Practice.Scoring;
using Interview.Questions;
using Interview.Web.Study.Scores;

namespace Interview.Web.Study.Today;

/// <summary>The coach's advice for a learner today, with all the data behind it.</summary>
internal sealed class DailyPlan
{
    /// <summary>The number of days to keep asking "How did it go?"</summary>
    private const int DebriefWindowDays = 7;

    public required Guid User { get; init; }

    public required Learner Learner { get; init; }

    /// <summary>The plan's row; null until the learner names a date or starts an item.</summary>
    public required FollowedPlan? Plan { get; init; }

    public required PlanLog Log { get; init; }

    public required ImmutableArray<Question> Own { get; init; }

    /// <summary>The takes of Explain, oldest first.</summary>
    public required IReadOnlyList<PastTake> Takes { get; init; }

    public required Syllabus Syllabus { get; init; }

    public required Goal Goal { get; init; }

    public required StudyHistory History { get; init; }

    public required CoachedDay Coached { get; init; }

    /// <summary>The scores of the answer log. <see cref="ScoreReader"/> adds all others.</summary>
    public required ScoreList AnswerScores { get; init; }

    /// <summary>The timed designs that the learner has reviewed, oldest first.</summary>
    public required ImmutableArray<TimedDesign> Timed { get; init; }

    /// <summary>The advice from mock interviews that was added to the plan, oldest first.</summary>
    public ImmutableArray<MockAdvice> Advice { get; init; } = [];

    public DayList List => Coached.List;

    public DateOnly Date => Coached.Date;

    /// <summary>Whether today had something to do, and all of it is done.</summary>
    public bool IsDone => !List.Items.IsEmpty && !List.Left.Any();

    /// <summary>The item to do next, or null if the day is over.</summary>
    public DayItem? NextItem => Coached.IsEnded || IsPaused ? null : List.Left.FirstOrDefault();

    public InterviewLevel Level => Learner.Settings.Level ?? InterviewLevel.Senior;

    /// <summary>The date of the nearest interview; null if none is ahead.</summary>
    public DateOnly? Interview => Coached.Countdown.Interview;

    /// <summary>The interviews after today, the nearest first.</summary>
    public IEnumerable<DateOnly> Upcoming => Goal.Interviews.Where(date => date > Date).Distinct().Order();

    /// <summary>The date of the latest interview in the past week, including today, or null.</summary>
    public DateOnly? RecentInterview => Goal.Interviews
        .Where(date => date <= Date && date >= Date.AddDays(-DebriefWindowDays))
        .Max(date => (DateOnly?)date);

    /// <summary>Whether the learner has yet to report how their latest interview went.</summary>
    public bool NeedsDebrief =>
        RecentInterview is { } recent && !Log.ListDates<InterviewDebriefed>().Contains(recent);

    /// <summary>Today's plan, unless the day is off, and those of the days ahead.</summary>
    public IEnumerable<DayList> Days => Coached.Outlook.Days.Where(list => IsStudyDay(list.Day));

    /// <summary>Whether there are days to show: up to an interview, or those of a preset without one.</summary>
    public bool HasSchedule => Upcoming.Any() || FollowsPresetWithoutDate;

    public IEnumerable<StudyAction> SetAside =>
        History.Deeds.Where(action => action.Kind is StudyActionKind.Skipped or StudyActionKind.Excluded);

    public bool IsPaused => Interview is null && Log.ListDates<ReviewsPaused>().Any();

    /// <summary>The ID of one question for each topic that comes back today.</summary>
    public IReadOnlyList<string> DueQuestions => field ??= IsPaused ? [] : [.. Coached.DueQuestions];

    private bool FollowsPresetWithoutDate => Plan is { Plan: not DayReader.Slug } && Goal.Interviews.IsEmpty;

    private List<DateOnly> Dates => field ??= [.. Days.Select(list => list.Day)];

    /// <summary>Gets a date's 1-based day number in the plan.</summary>
    public int GetDayNumber(DateOnly date)
    {
        // For a date that isn't listed, the search returns the complement of the next date's index.
        var index = Dates.BinarySearch(date);
        return Coached.Number + (index < 0 ? ~index : index);
    }

    private bool IsStudyDay(DateOnly date) =>
        Interview is null ? !Goal.IsOff(date) : Coached.Countdown.Days.Contains(date);
}
