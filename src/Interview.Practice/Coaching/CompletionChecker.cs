namespace Interview.Practice.Coaching;

/// <summary>Checks off the items of a list by what was done on its day.</summary>
/// <param name="progress">The learner's progress, including that day.</param>
/// <param name="answers">The answers of that day, oldest first.</param>
internal sealed class CompletionChecker(DateOnly day, StudyProgress progress, IReadOnlyList<DayAnswer> answers)
{
    public DayItem Mark(DayItem item) => item.Activity switch
    {
        _ when !item.Lessons.IsEmpty => MarkLessons(item),
        Activity.StillOpen => MarkWhole(item, progress.IsClosed(item.Gap!)),
        Activity.Drill => MarkWhole(item, progress.SeenOn.ContainsKey(item.Subjects[0])),
        Activity.Exam => MarkWhole(item, answers.Any(answer => answer.IsInExam)),
        Activity.GuidedDesign when !DidToday(StudyActionKind.Guided, item.Subjects[0]) => MarkStages(item),
        _ => MarkWhole(item, DidToday(GetActionKind(item.Activity), item.Subjects.FirstOrDefault() ?? "")),
    };

    /// <summary>Returns the kind of action that completes an activity.</summary>
    public static StudyActionKind GetActionKind(Activity activity) => activity switch
    {
        Activity.Run => StudyActionKind.Ran,
        Activity.Lookup => StudyActionKind.ReadLookup,
        Activity.Interview => StudyActionKind.Interviewed,
        Activity.Code => StudyActionKind.Coded,
        Activity.ReadDesign => StudyActionKind.ReadDesign,
        Activity.GuidedDesign => StudyActionKind.Guided,
        Activity.TimedDesign => StudyActionKind.Timed,
        Activity.DayPage => StudyActionKind.DayPage,
        _ => StudyActionKind.Said,
    };

    private static DayItem MarkWhole(DayItem item, bool isDone) => item with { Progress = isDone ? 1 : 0 };

    private static double CountSteps(DayItem item) => item.ToRead.Length + item.ToAnswer.Length;

    private DayItem MarkLessons(DayItem item)
    {
        var marked = item with { Lessons = [.. item.Lessons.Select(Mark)] };
        return marked with { Progress = 1 - (CountSteps(marked) / CountSteps(item)) };
    }

    /// <summary>Any answer on the topic counts, except for the miss that a guide is there to explain.</summary>
    private Lesson Mark(Lesson lesson)
    {
        var isSetAside = progress.IsExcluded(lesson.Subject)
            || (lesson.HasGuide && DidToday(StudyActionKind.Skipped, lesson.Subject));
        var isAnswered = progress.Cards.GetValueOrDefault(lesson.Subject)?.Last is { IsBeforePlan: false } last
            && last.Day >= day
            && !(last.IsTestMiss && lesson.HasGuide);
        return lesson with
        {
            NeedsReading = lesson.NeedsReading && !isSetAside && !DidToday(StudyActionKind.Read, lesson.Subject),
            NeedsAnswer = lesson.NeedsAnswer && !isSetAside && !isAnswered,
        };
    }

    private DayItem MarkStages(DayItem item)
    {
        var stages = progress.Syllabus.Designs.First(design => design.Slug == item.Subjects[0]).Stages;
        double finished = stages.Count(stage => progress.FindActionDate(StudyActionKind.Said, stage) is not null);
        return item with { Progress = finished / Math.Max(1, stages.Length) };
    }

    private bool DidToday(StudyActionKind kind, string subject) => progress.FindActionDate(kind, subject) >= day;
}
