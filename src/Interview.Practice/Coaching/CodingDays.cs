namespace Interview.Practice.Coaching;

/// <summary>Schedules coding exercises.</summary>
internal static class CodingDays
{
    private const int SeniorLevel = 3;

    /// <summary>Returns the coding exercise, if any, for a day without a design or exam.</summary>
    /// <param name="minutes">The minutes left in the day.</param>
    public static IEnumerable<DayItem> Plan(DateOnly day, double minutes, StudyProgress progress)
    {
        var goal = progress.Goal;
        var daysBetween = goal.Minutes < Goal.UsualDay ? 3 : 2;
        var lastSolved =
            progress.Syllabus.Exercises.Max(exercise => progress.FindActionDate(StudyActionKind.Coded, exercise.Name));
        if (goal.Level < SeniorLevel || lastSolved > day.AddDays(-daysBetween))
        {
            return [];
        }

        return ListUnsolved(progress)
            .Where(exercise => IsWithinReach(exercise, goal) && exercise.Minutes <= minutes)
            .Take(1)
            .Select(exercise => new DayItem(Activity.Code, [exercise.Name], exercise.Minutes));
    }

    /// <summary>The unsolved exercises: those on familiar topics first, then the easiest.</summary>
    public static IEnumerable<SyllabusExercise> ListUnsolved(StudyProgress progress) => progress.Syllabus.Exercises
        .Where(exercise => progress.FindActionDate(StudyActionKind.Coded, exercise.Name) is null)
        .OrderByDescending(exercise => IsWithinReach(exercise, progress.Goal) && progress.HasStarted(exercise.Topic))
        .ThenBy(exercise => exercise.Level);

    private static bool IsWithinReach(SyllabusExercise exercise, Goal goal) => exercise.Level <= goal.Level + 1;
}
