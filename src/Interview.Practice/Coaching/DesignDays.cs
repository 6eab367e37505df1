namespace Interview.Practice.Coaching;

/// <summary>Schedules the long items: system designs and exams.</summary>
internal static class DesignDays
{
    private const int ExamMinutes = 45;
    private const int MinutesToRead = 15;
    private const int LastWeeks = 28;

    /// <summary>With this many days left, an exam that was skipped or didn't fit is made up.</summary>
    private const int MakeUpExamDay = 4;

    /// <summary>A day's design or exam, if it fits in the given minutes.</summary>
    public static IEnumerable<DayItem> Plan(DateOnly day, double minutes, StudyProgress standing, Countdown countdown)
    {
        var left = countdown.GetDaysLeft(day);
        var isFirst = !standing.StudiedOn.Any(studied => studied >= countdown.Start);
        var wanted = left switch
        {
            >= 4 when isFirst => Activity.ReadDesign,
            Countdown.NoDate => EverySeventh(standing.StudiedOn.Count + 1),
            <= 2 when (left == 2 || countdown.Days.Length <= 2) && !Has(standing, StudyActionKind.Timed) =>
                Activity.TimedDesign,
            _ => Scheduled(left),
        };
        if (wanted is { } activity && Choose(activity, standing) is var (chosen, design)
            && ShortMinutes(chosen) <= minutes)
        {
            var isShort = standing.Goal.Minutes < Goal.UsualDay || left == 1 || Minutes(chosen) > minutes;
            yield return new DayItem(chosen, [design.Slug], isShort ? ShortMinutes(chosen) : Minutes(chosen));
        }

        var isMakeUpExam = left == MakeUpExamDay && !(standing.LastExamOn >= countdown.Start)
            && Enumerable.Range(0, countdown.Days.Length).Any(earlier => HasExam(earlier, standing.Goal));
        if (!isFirst && ExamMinutes <= minutes && (isMakeUpExam || HasExam(left, standing.Goal)))
        {
            yield return new DayItem(Activity.Exam, [], ExamMinutes);
        }
    }

    /// <summary>The design that the next design day will have, or null if there are none.</summary>
    public static string? FindNext(StudyProgress standing) =>
        Choose(Activity.TimedDesign, standing) is var (_, design) ? design.Slug : null;

    /// <summary>Returns the minutes planned for a design or exam, given the number of days left.</summary>
    public static int MinutesOn(int left, Goal goal) => Scheduled(left) switch
    {
        { } design => goal.Minutes < Goal.UsualDay ? ShortMinutes(design) : Minutes(design),
        null => HasExam(left, goal) ? ExamMinutes : 0,
    };

    /// <summary>Returns a shortened design's minutes. A timed design takes 25, plus 10 to compare.</summary>
    public static int ShortMinutes(Activity design) =>
        design switch { Activity.TimedDesign => 35, Activity.GuidedDesign => 25, _ => MinutesToRead };

    private static int Minutes(Activity design) =>
        design switch { Activity.TimedDesign => 60, Activity.GuidedDesign => 45, _ => MinutesToRead };

    private static bool HasExam(int left, Goal goal) => left is 8 or 26 && goal.Minutes >= Goal.UsualDay;

    private static Activity? Scheduled(int left) => left switch
    {
        > LastWeeks => EverySeventh(left),
        3 or 6 or 10 or 15 or 21 or LastWeeks => Activity.TimedDesign,
        >= 5 when left % 2 == 1 => Activity.GuidedDesign,
        _ => null,
    };

    private static Activity? EverySeventh(int day) =>
        day % 21 == 0 ? Activity.TimedDesign : day % 7 == 0 ? Activity.GuidedDesign : null;

    /// <summary>The most asked design that's new. After the last, guided ones return as timed.</summary>
    private static (Activity, Design)? Choose(Activity wanted, StudyProgress standing)
    {
        var designs = standing.Syllabus.Designs;
        var canBeTimed = Has(standing, StudyActionKind.Guided);
        if (designs.FirstOrDefault(design => Last(design) is null) is { } next)
        {
            return (wanted == Activity.TimedDesign && !canBeTimed ? Activity.GuidedDesign : wanted, next);
        }

        var again = designs
            .OrderBy(design => standing.FindActionDate(StudyActionKind.Timed, design.Slug))
            .ThenBy(design => standing.FindActionDate(StudyActionKind.Guided, design.Slug) is null)
            .FirstOrDefault();
        return again is null || wanted == Activity.ReadDesign ? null
            : (canBeTimed ? Activity.TimedDesign : Activity.GuidedDesign, again);

        DateOnly? Last(Design design) => standing.FindActionDate(StudyActionKind.Timed, design.Slug)
            ?? standing.FindActionDate(StudyActionKind.Guided, design.Slug)
            ?? standing.FindActionDate(StudyActionKind.ReadDesign, design.Slug);
    }

    private static bool Has(StudyProgress standing, StudyActionKind kind) =>
        standing.Syllabus.Designs.Any(design => standing.FindActionDate(kind, design.Slug) is not null);
}
