namespace Interview.Practice.Coaching;

/// <summary>Schedules system designs and extra exams, on the days before the <see cref="FixedItems"/>.</summary>
internal static class DesignDays
{
    private const int MinutesToRead = 15;
    private const int DaysInWeek = 7;

    /// <summary>With more days left than this, there's one design a week.</summary>
    private const int FinalPhaseDays = 28;

    // The days left on the days of the two extra exams.
    private const int FirstExamDay = 26;
    private const int SecondExamDay = 8;

    /// <summary>A learner who is new to designs reads one first, unless at most this many days are left.</summary>
    private const int MaxDaysToSkipReading = 3;

    private const int WeeksPerTimedDesign = 3;

    /// <summary>A day's designs or exam, as far as they fit in the given minutes.</summary>
    /// <param name="hasTopicsLeft">Whether the round has topics to start. Exams and most designs wait.</param>
    public static List<DayItem> Plan(
        DateOnly day, double minutes, StudyProgress progress, Countdown countdown, bool hasTopicsLeft)
    {
        var daysLeft = countdown.GetDaysLeft(day);
        if (hasTopicsLeft && !progress.Goal.IsDesignRound)
        {
            var needsWorkedDesign = new FixedItems(progress, countdown).NeedsWorkedDesign(daysLeft);
            return needsWorkedDesign ? FitDesigns([Activity.ReadDesign], minutes, daysLeft, progress) : [];
        }

        var wanted = ListWanted(day, progress, countdown, hasTopicsLeft);
        var designs = FitDesigns(wanted, minutes, daysLeft, progress);
        if (designs.Count > 0 || hasTopicsLeft)
        {
            return designs;
        }

        if (IsExamDay(daysLeft, progress.Goal))
        {
            return [new DayItem(Activity.Exam, [], FixedItems.ExamMinutes)];
        }

        return [];
    }

    /// <summary>The design that the next design day will have, or null if there are none.</summary>
    public static string? FindNext(StudyProgress progress) => Choose(Activity.TimedDesign, progress)?.Design.Slug;

    /// <summary>Returns a shortened design's minutes. A timed design takes 25, plus 10 to compare.</summary>
    public static int ShortMinutes(Activity design) => design switch
    {
        Activity.TimedDesign => 35,
        Activity.GuidedDesign => 25,
        _ => MinutesToRead,
    };

    public static int FullMinutes(Activity design) => design switch
    {
        Activity.TimedDesign => 60,
        Activity.GuidedDesign => 45,
        _ => MinutesToRead,
    };

    /// <summary>Chooses a design for each wanted activity, and shortens or drops those that don't fit.</summary>
    private static List<DayItem> FitDesigns(Activity[] wanted, double freeMinutes, int daysLeft, StudyProgress progress)
    {
        var items = new List<DayItem>();
        var isShortDay = progress.Goal.Minutes < Goal.UsualDay || daysLeft == 1;
        foreach (var activity in wanted)
        {
            var choice = Choose(activity, progress);
            if (choice is null || ShortMinutes(choice.Activity) > freeMinutes)
            {
                continue;
            }

            var isShortened = isShortDay || FullMinutes(choice.Activity) > freeMinutes;
            var minutes = isShortened ? ShortMinutes(choice.Activity) : FullMinutes(choice.Activity);
            items.Add(new DayItem(choice.Activity, [choice.Design.Slug], minutes));
            freeMinutes -= minutes;
        }

        return items;
    }

    private static bool IsExamDay(int daysLeft, Goal goal) =>
        (daysLeft is FirstExamDay or SecondExamDay) && goal.Minutes >= Goal.UsualDay;

    private static Activity[] ListWanted(DateOnly day, StudyProgress progress, Countdown countdown, bool hasTopicsLeft)
    {
        var daysLeft = countdown.GetDaysLeft(day);
        var isFirstDay = !progress.StudiedOn.Any(studied => studied >= countdown.Start && studied < day);
        if (isFirstDay)
        {
            return daysLeft == 1 ? [Activity.ReadDesign, Activity.GuidedDesign] : [Activity.ReadDesign];
        }

        var wasTimed = HasDoneDesign(progress, StudyActionKind.Timed, countdown.Start);
        var wasRehearsed = wasTimed || HasDoneDesign(progress, StudyActionKind.Guided, countdown.Start);
        var isLastFreeDay = daysLeft == new FixedItems(progress, countdown).ExamDay + 1;
        if (isLastFreeDay && !wasRehearsed)
        {
            return [Activity.GuidedDesign];
        }

        if (daysLeft > MaxDaysToSkipReading && !wasRehearsed && !HasDoneDesign(progress, StudyActionKind.ReadDesign))
        {
            return [Activity.ReadDesign];
        }

        var needsTimedDesign = !wasRehearsed || (!wasTimed && !hasTopicsLeft);
        return daysLeft switch
        {
            Countdown.NoDate => ListWeekly(progress.StudiedOn.Count + 1),
            > FinalPhaseDays => ListWeekly(daysLeft),
            2 when needsTimedDesign => [Activity.TimedDesign],
            3 => [Activity.TimedDesign],
            6 or 10 or 15 or 21 or FinalPhaseDays when !hasTopicsLeft => [Activity.TimedDesign],
            >= 5 when int.IsOddInteger(daysLeft) && !hasTopicsLeft => [Activity.GuidedDesign],
            _ => [],
        };
    }

    /// <summary>Every seventh day has a design, and every third of those is timed.</summary>
    private static Activity[] ListWeekly(int dayNumber)
    {
        if (dayNumber % DaysInWeek != 0)
        {
            return [];
        }

        var week = dayNumber / DaysInWeek;
        return week % WeeksPerTimedDesign == 0 ? [Activity.TimedDesign] : [Activity.GuidedDesign];
    }

    /// <summary>Chooses the most asked new design. When none is new, guided ones are repeated as timed ones.</summary>
    private static DesignChoice? Choose(Activity wanted, StudyProgress progress)
    {
        // A timed design has to wait until the learner has done a guided one.
        var canBeTimed = HasDoneDesign(progress, StudyActionKind.Guided);
        var rehearsal = canBeTimed ? Activity.TimedDesign : Activity.GuidedDesign;

        var designs = progress.Syllabus.Designs;
        var newDesign = designs.FirstOrDefault(design => IsNew(design, progress));
        if (newDesign is not null)
        {
            var activity = wanted == Activity.TimedDesign ? rehearsal : wanted;
            return new DesignChoice(activity, newDesign);
        }

        var repeated = designs
            .OrderBy(design => progress.FindActionDate(StudyActionKind.Timed, design.Slug))
            .ThenByDescending(design => progress.HasDone(StudyActionKind.Guided, design.Slug))
            .FirstOrDefault();
        if (repeated is null || wanted == Activity.ReadDesign)
        {
            return null;
        }

        return new DesignChoice(rehearsal, repeated);
    }

    private static bool IsNew(SyllabusDesign design, StudyProgress progress) =>
        !progress.HasDone(StudyActionKind.Timed, design.Slug)
        && !progress.HasDone(StudyActionKind.Guided, design.Slug)
        && !progress.HasDone(StudyActionKind.ReadDesign, design.Slug);

    public static bool HasSeenDesign(StudyProgress progress) =>
        !progress.Syllabus.Designs.All(design => IsNew(design, progress));

    public static bool HasDoneDesign(StudyProgress progress, StudyActionKind kind, DateOnly since = default) =>
        progress.Syllabus.Designs.Any(design => progress.FindActionDate(kind, design.Slug) >= since);

    private sealed record DesignChoice(Activity Activity, SyllabusDesign Design);
}
