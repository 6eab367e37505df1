namespace Interview.Practice.Coaching;

/// <summary>Schedules the long items: system designs and exams.</summary>
internal static class DesignDays
{
    private const int ExamMinutes = 45;
    private const int MinutesToRead = 15;
    private const int LastWeeks = 28;

    /// <summary>With this many days left, an exam that was skipped or didn't fit is made up.</summary>
    private const int MakeUpExamDay = 4;

    /// <summary>A day's designs or exam, as far as they fit in the given minutes.</summary>
    /// <param name="hasTopicsLeft">Whether the round has topics to start. Exams and most designs wait.</param>
    public static List<DayItem> Plan(
        DateOnly day, double minutes, StudyProgress progress, Countdown countdown, bool hasTopicsLeft)
    {
        var items = new List<DayItem>();
        var left = countdown.GetDaysLeft(day);
        var wanted = hasTopicsLeft && !progress.Goal.IsDesignRound
            ? []
            : ListWanted(day, progress, countdown, hasTopicsLeft);
        foreach (var activity in wanted)
        {
            if (Choose(activity, progress) is var (chosen, design) && ShortMinutes(chosen) <= minutes)
            {
                var isShort = progress.Goal.Minutes < Goal.UsualDay || left == 1 || Minutes(chosen) > minutes;
                items.Add(new DayItem(chosen, [design.Slug], isShort ? ShortMinutes(chosen) : Minutes(chosen)));
                minutes -= items[^1].Minutes;
            }
        }

        var isMakeUpExam = left == MakeUpExamDay && !(progress.LastExamOn >= countdown.Start)
            && Enumerable.Range(0, countdown.Days.Length).Any(earlier => HasExam(earlier, progress.Goal));
        var hasExam = !hasTopicsLeft && items is [] && (isMakeUpExam || HasExam(left, progress.Goal));
        return hasExam ? [new DayItem(Activity.Exam, [], ExamMinutes)] : items;
    }

    /// <summary>The design that the next design day will have, or null if there are none.</summary>
    public static string? FindNext(StudyProgress progress) =>
        Choose(Activity.TimedDesign, progress) is var (_, design) ? design.Slug : null;

    /// <summary>Returns a shortened design's minutes. A timed design takes 25, plus 10 to compare.</summary>
    public static int ShortMinutes(Activity design) =>
        design switch { Activity.TimedDesign => 35, Activity.GuidedDesign => 25, _ => MinutesToRead };

    private static int Minutes(Activity design) =>
        design switch { Activity.TimedDesign => 60, Activity.GuidedDesign => 45, _ => MinutesToRead };

    private static bool HasExam(int left, Goal goal) => left is 8 or 26 && goal.Minutes >= Goal.UsualDay;

    private static Activity[] ListWanted(DateOnly day, StudyProgress progress, Countdown countdown, bool hasTopicsLeft)
    {
        var left = countdown.GetDaysLeft(day);
        var wasTimed = Has(progress, StudyActionKind.Timed, countdown.Start);
        var wasRehearsed = wasTimed || Has(progress, StudyActionKind.Guided, countdown.Start);
        var isFirst = !progress.StudiedOn.Any(studied => studied >= countdown.Start && studied < day);
        return left switch
        {
            1 when isFirst => [Activity.ReadDesign, Activity.GuidedDesign],
            _ when isFirst => [Activity.ReadDesign],
            > 3 when !wasRehearsed && !Has(progress, StudyActionKind.ReadDesign) => [Activity.ReadDesign],
            Countdown.NoDate => EverySeventh(progress.StudiedOn.Count + 1),
            > LastWeeks => EverySeventh(left),
            1 when !wasRehearsed => [Activity.GuidedDesign],
            2 when !wasRehearsed || !(wasTimed || hasTopicsLeft) => [Activity.TimedDesign],
            3 or 6 or 10 or 15 or 21 or LastWeeks => [Activity.TimedDesign],
            >= 5 when left % 2 == 1 && !hasTopicsLeft => [Activity.GuidedDesign],
            _ => [],
        };
    }

    private static Activity[] EverySeventh(int day)
    {
        if (day % 7 != 0)
        {
            return [];
        }

        return [day % 21 == 0 ? Activity.TimedDesign : Activity.GuidedDesign];
    }

    /// <summary>The most asked design that's new. After the last, guided ones return as timed.</summary>
    private static (Activity, Design)? Choose(Activity wanted, StudyProgress progress)
    {
        var designs = progress.Syllabus.Designs;
        var canBeTimed = Has(progress, StudyActionKind.Guided);
        if (designs.FirstOrDefault(design => Last(design) is null) is { } next)
        {
            return (wanted == Activity.TimedDesign && !canBeTimed ? Activity.GuidedDesign : wanted, next);
        }

        var again = designs
            .OrderBy(design => progress.FindActionDate(StudyActionKind.Timed, design.Slug))
            .ThenBy(design => progress.FindActionDate(StudyActionKind.Guided, design.Slug) is null)
            .FirstOrDefault();
        if (again is null || wanted == Activity.ReadDesign)
        {
            return null;
        }

        return (canBeTimed ? Activity.TimedDesign : Activity.GuidedDesign, again);

        DateOnly? Last(Design design) => progress.FindActionDate(StudyActionKind.Timed, design.Slug)
            ?? progress.FindActionDate(StudyActionKind.Guided, design.Slug)
            ?? progress.FindActionDate(StudyActionKind.ReadDesign, design.Slug);
    }

    private static bool Has(StudyProgress progress, StudyActionKind kind, DateOnly since = default) =>
        progress.Syllabus.Designs.Any(design => progress.FindActionDate(kind, design.Slug) >= since);
}
