using System.Collections.Immutable;

namespace Interview.Practice.Coaching;

/// <summary>Checks off the items of a list by what was done on its day.</summary>
/// <param name="standing">The learner's progress, including that day.</param>
/// <param name="answers">The answers of that day, oldest first.</param>
internal sealed class CompletionChecker(DateOnly day, StudyProgress standing, IReadOnlyList<DayAnswer> answers)
{
    public DayItem Mark(DayItem item) => item.Activity switch
    {
        Activity.Reviews => MarkQuestions(item, item.Subjects),
        Activity.NewTopics => MarkQuestions(item, [.. item.Lessons.Select(lesson => lesson.Questions[0])]),
        Activity.Reading => MarkReading(item),
        Activity.CatchUp => MarkGaps(item, item.MissedTopics),
        Activity.StillOpen when item.Gap!.IsRead => MarkGaps(item, [item.Gap]),
        Activity.StillOpen => MarkWhole(item, standing.IsClosed(item.Gap)),
        Activity.Exam => MarkWhole(item, answers.Any(answer => answer.IsInExam)),
        Activity.GuidedDesign when !DidToday(StudyActionKind.Guided, item.Subjects[0]) => MarkStages(item),
        _ => MarkWhole(item, DidToday(GetActionKind(item.Activity), item.Subjects.FirstOrDefault() ?? "")),
    };

    /// <summary>Returns the kind of action that completes an activity.</summary>
    public static StudyActionKind GetActionKind(Activity activity) => activity switch
    {
        Activity.Run => StudyActionKind.Ran,
        Activity.Code => StudyActionKind.Coded,
        Activity.ReadDesign => StudyActionKind.ReadDesign,
        Activity.GuidedDesign => StudyActionKind.Guided,
        Activity.TimedDesign => StudyActionKind.Timed,
        Activity.DayPage => StudyActionKind.DayPage,
        _ => StudyActionKind.Said,
    };

    private static DayItem MarkWhole(DayItem item, bool isDone) => item with { Progress = isDone ? 1 : 0 };

    private static DayItem MarkSteps(DayItem item, int steps, IEnumerable<string> toRead, IEnumerable<string> toAnswer)
    {
        var marked = item with { ToRead = [.. toRead], ToAnswer = [.. toAnswer] };
        double stepsLeft = marked.ToRead.Length + marked.ToAnswer.Length;
        return marked with { Progress = stepsLeft == 0 ? 1 : 1 - (stepsLeft / steps) };
    }

    private DayItem MarkQuestions(DayItem item, ImmutableArray<string> questions) =>
        MarkSteps(item, questions.Length, [], questions.Where(question => CountAnswers(question) == 0));

    /// <summary>A missed topic is read, its question is retried once, and its other questions are asked.</summary>
    private DayItem MarkReading(DayItem item)
    {
        var tried = item.Lessons.Where(lesson => FirstTry(lesson) is not null).ToList();
        var missed = tried.Where(lesson => FirstTry(lesson) == false).Take(item.MaxMisses).ToList();
        var guides = tried.FindAll(lesson => lesson.Topic.IsAlwaysRead || missed.Contains(lesson));
        var marked = MarkSteps(
            item,
            guides.Count + missed.Sum(lesson => lesson.Questions.Length),
            guides.Select(lesson => lesson.Topic.Slug).Where(topic => !DidToday(StudyActionKind.Read, topic)),
            missed.SelectMany(lesson =>
                lesson.Questions.Where((question, index) => CountAnswers(question) < (index == 0 ? 2 : 1))));

        // How much there is to read isn't known until every topic has been tried.
        return tried.Count == item.Lessons.Length ? marked : marked with { Progress = 0 };
    }

    private DayItem MarkGaps(DayItem item, ImmutableArray<Gap> gaps)
    {
        var open = gaps.RemoveAll(standing.IsClosed);
        return MarkSteps(
            item,
            gaps.Length + gaps.Count(gap => gap.Kind == GapKind.Topic),
            open.Where(standing.NeedsReading).Select(gap => gap.Subject),
            open.Where(standing.NeedsAnswer).Select(gap => gap.Missed.Question));
    }

    private DayItem MarkStages(DayItem item)
    {
        var stages = standing.Syllabus.Designs.First(design => design.Slug == item.Subjects[0]).Stages;
        double finished = stages.Count(stage => standing.FindActionDate(StudyActionKind.Said, stage) is not null);
        return item with { Progress = finished / Math.Max(1, stages.Length) };
    }

    private bool DidToday(StudyActionKind kind, string subject) => standing.FindActionDate(kind, subject) >= day;

    private int CountAnswers(string question) => answers.Count(answer => answer.Question == question);

    private bool? FirstTry(Lesson lesson) => answers
        .Where(answer => answer.Question == lesson.Questions[0])
        .Select(answer => (bool?)answer.IsRight)
        .FirstOrDefault();
}
