namespace Interview.Practice.Coaching;

/// <summary>Checks off the items of a list by what was done on its day.</summary>
/// <param name="progress">The learner's progress, including that day.</param>
/// <param name="answers">The answers of that day, oldest first.</param>
public sealed class CompletionChecker(DateOnly day, StudyProgress progress, IReadOnlyList<DayAnswer> answers)
{
    internal DayItem Mark(DayItem item)
    {
        if (!item.Lessons.IsEmpty)
        {
            return MarkLessons(item);
        }

        if (item.Activity == Activity.GuidedDesign && !DidToday(StudyActionKind.Guided, item.Subjects[0]))
        {
            return MarkStages(item);
        }

        if (item.Activity == Activity.Explain)
        {
            return item with { Progress = 1 - ((double)ListToExplain(item).Count() / item.Subjects.Length) };
        }

        return item with { Progress = IsDone(item) ? 1 : 0 };
    }

    /// <summary>Lists the topics of an item of Explain that have no result on its day.</summary>
    public IEnumerable<string> ListToExplain(DayItem item) =>
        item.Subjects.Where(topic => !DidToday(StudyActionKind.Interviewed, topic));

    /// <summary>Returns the kind of action that completes an activity.</summary>
    public static StudyActionKind GetActionKind(Activity activity) => activity switch
    {
        Activity.Run => StudyActionKind.Ran,
        Activity.Lookup => StudyActionKind.ReadLookup,
        Activity.Explain => StudyActionKind.Interviewed,
        Activity.Code => StudyActionKind.Coded,
        Activity.ReadDesign => StudyActionKind.ReadDesign,
        Activity.GuidedDesign => StudyActionKind.Guided,
        Activity.TimedDesign => StudyActionKind.Timed,
        Activity.DayPage => StudyActionKind.DayPage,
        _ => StudyActionKind.Said,
    };

    private static double CountStepsLeft(DayItem item) => item.ToRead.Length + item.ToAnswer.Length;

    private bool IsDone(DayItem item) => item.Activity switch
    {
        Activity.StillOpen => progress.IsClosed(item.Gap!),
        Activity.Drill => progress.SeenOn.ContainsKey(item.Subjects[0]),
        Activity.Exam => answers.Any(answer => answer.IsInExam),
        _ => DidToday(GetActionKind(item.Activity), item.Subjects.FirstOrDefault() ?? ""),
    };

    private DayItem MarkLessons(DayItem item)
    {
        var marked = item with { Lessons = [.. item.Lessons.Select(Mark)] };
        return marked with { Progress = 1 - (CountStepsLeft(marked) / CountStepsLeft(item)) };
    }

    private Lesson Mark(Lesson lesson)
    {
        var isSetAside = progress.IsExcluded(lesson.Subject)
            || (lesson.HasGuide && DidToday(StudyActionKind.Skipped, lesson.Subject));
        return lesson with
        {
            NeedsReading = lesson.NeedsReading && !isSetAside && !DidToday(StudyActionKind.Read, lesson.Subject),
            NeedsAnswer = lesson.NeedsAnswer && !isSetAside && !IsAnswered(lesson),
        };
    }

    /// <summary>Any answer on the topic since its mistake counts, but a test's miss doesn't replace a lesson.</summary>
    private bool IsAnswered(Lesson lesson) => answers.Reverse()
        .TakeWhile(answer => answer != lesson.Mistake)
        .Where(answer => !answer.IsCrammed && progress.Syllabus.TopicOf(answer.Question) == lesson.Subject)
        .Any(answer => lesson.IsQuestionOnly || !answer.IsTestMiss);

    private DayItem MarkStages(DayItem item)
    {
        var stages = progress.Syllabus.Designs.First(design => design.Slug == item.Subjects[0]).Stages;
        double finished = stages.Count(stage => progress.FindActionDate(StudyActionKind.Said, stage) is not null);
        return item with { Progress = finished / Math.Max(1, stages.Length) };
    }

    private bool DidToday(StudyActionKind kind, string subject) => progress.FindActionDate(kind, subject) >= day;
}
