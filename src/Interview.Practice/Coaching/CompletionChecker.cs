namespace Interview.Practice.Coaching;

/// <summary>Checks off the items of a list, other than its topics, by what was done on its day.</summary>
/// <param name="progress">The learner's progress, including that day.</param>
internal sealed class CompletionChecker(DateOnly day, StudyProgress progress)
{
    public DayItem Mark(DayItem item)
    {
        if (IsDone(item))
        {
            return item with { Progress = 1 };
        }

        return item.Activity == Activity.GuidedDesign ? MarkStages(item) : item;
    }

    private bool IsDone(DayItem item) => item switch
    {
        { Gap: { } gap } => progress.IsClosed(gap),
        { Activity: Activity.Exam } => progress.LastExamOn >= day,
        { Action: { } action } => progress.FindActionDate(action, item.Subjects.FirstOrDefault() ?? "") >= day,
        _ => false,
    };

    private DayItem MarkStages(DayItem item)
    {
        var stages = progress.Syllabus.Designs.First(design => design.Slug == item.Subjects[0]).Stages;
        double finished = stages.Count(stage => progress.FindActionDate(StudyActionKind.Said, stage) is not null);
        return item with { Progress = finished / Math.Max(1, stages.Length) };
    }
}
