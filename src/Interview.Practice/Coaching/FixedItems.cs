namespace Interview.Practice.Coaching;

/// <summary>Places the exam and the mock that every plan of five days or more has. Each stays until done.</summary>
internal sealed class FixedItems(StudyProgress progress, Countdown countdown)
{
    public const int ExamMinutes = 45;

    private const int MinDays = 5;

    /// <summary>From this length on, a plan has two days after its mock instead of one.</summary>
    private const int LongPlanDays = 9;

    private static readonly int ShortMockMinutes = DesignDays.ShortMinutes(Activity.TimedDesign);

    /// <summary>The days left on the exam's day, or 0 if the plan has no fixed items.</summary>
    public int ExamDay => countdown.Days.Length switch
    {
        >= LongPlanDays => 4,
        >= MinDays => 3,
        _ => 0,
    };

    private DateOnly ExamDate => countdown.Days[^ExamDay];

    private bool IsExamDone => progress.LastExamOn >= ExamDate;

    private bool IsMockDone => DesignDays.HasDoneDesign(progress, StudyActionKind.Timed, ExamDate);

    /// <summary>Lists a day's fixed items.</summary>
    /// <param name="hasTopicsLeft">Whether topics still need the time, so that the mock gets its short form.</param>
    public List<DayItem> Plan(int daysLeft, bool hasTopicsLeft)
    {
        if (daysLeft > ExamDay)
        {
            return [];
        }

        List<DayItem> exam = IsExamDone ? [] : [new DayItem(Activity.Exam, [], ExamMinutes)];
        if (daysLeft == ExamDay || IsMockDone || DesignDays.FindNext(progress) is not { } design)
        {
            return exam;
        }

        var mock = new DayItem(Activity.TimedDesign, [design], ShortMockMinutes);
        if (IsExamDone)
        {
            var hasTime = progress.Goal.Minutes >= Goal.UsualDay && daysLeft > 1 && !hasTopicsLeft;
            return [hasTime ? mock with { Minutes = DesignDays.FullMinutes(Activity.TimedDesign) } : mock];
        }

        if (ExamMinutes + ShortMockMinutes <= progress.Goal.Minutes)
        {
            return [.. exam, mock];
        }

        // Only one fits. On the last day, there's no time left to study an exam's misses.
        return daysLeft == 1 ? [mock] : exam;
    }

    /// <summary>Lists the planned days of the exam and the mock, unless they're done.</summary>
    public IEnumerable<(Activity Activity, DateOnly Day)> ListDates()
    {
        if (ExamDay > 0 && !IsExamDone)
        {
            yield return (Activity.Exam, ExamDate);
        }

        if (ExamDay > 0 && !IsMockDone && DesignDays.FindNext(progress) is not null)
        {
            yield return (Activity.TimedDesign, countdown.Days[^(ExamDay - 1)]);
        }
    }

    /// <summary>Whether a day has to make time for a worked design, which a long plan shows before its mock.</summary>
    public bool NeedsWorkedDesign(int daysLeft) =>
        countdown.Days.Length >= LongPlanDays && daysLeft == ExamDay + 1 && !DesignDays.HasSeenDesign(progress);
}
