namespace Interview.Practice.Coaching;

/// <summary>Simulates a learner who follows the plan, with evenly spaced misses at their usual rate.</summary>
internal sealed class ExpectedLearner(StudyProgress standing)
{
    private const int ExamLength = 30;

    private readonly double _topicsMissed = standing.Pace.TopicsMissed;
    private readonly double _reviewsMissed = standing.Pace.ReviewsMissed;
    private int _topics;
    private int _reviews;

    public void Do(DayList list)
    {
        foreach (var item in list.Left)
        {
            Do(list.Day, item);
        }
    }

    /// <summary>Determines whether the nth attempt succeeds when misses are evenly spaced.</summary>
    private static bool IsRight(int number, double missed) => (int)(number * missed) == (int)((number - 1) * missed);

    private void Do(DateOnly day, DayItem item)
    {
        switch (item.Activity)
        {
            case Activity.Reviews:
                item.Subjects.Where(question => standing.Cards[question].ReviewedOn < day).ToList()
                    .ForEach(question => Answer(day, question, IsRight(++_reviews, _reviewsMissed)));
                break;
            case Activity.NewTopics:
                item.Lessons.Where(lesson => !standing.HasMet(lesson.Topic.Slug)).ToList()
                    .ForEach(lesson => Learn(day, lesson));
                break;
            case Activity.Reading:
                item.ToRead.ToList()
                    .ForEach(topic => standing.Apply(new StudyAction(day, StudyActionKind.Read, topic)));
                break;
            case Activity.Exam:
                TakeExam(day);
                break;
            case Activity.CatchUp or Activity.StillOpen when item.Gap is null or { IsRead: true }:
                foreach (var topic in item.Subjects)
                {
                    standing.Apply(new StudyAction(day, StudyActionKind.Read, topic));
                    standing.Apply(new StudyAction(day, StudyActionKind.Closed, topic));
                }

                break;
            default:
                Complete(day, item);
                break;
        }
    }

    private void Complete(DateOnly day, DayItem item)
    {
        var subject = item.Subjects.FirstOrDefault() ?? "";
        standing.Apply(new StudyAction(day, CompletionChecker.GetActionKind(item.Activity), subject));
        if (item.Activity == Activity.TimedDesign)
        {
            standing.Apply(new Gap(day, GapKind.Stage, $"{subject}/weakest"));
            standing.Apply(new Gap(day, GapKind.Stage, $"{subject}/next-weakest"));
        }
    }

    private void Learn(DateOnly day, Lesson lesson)
    {
        var isRight = IsRight(++_topics, _topicsMissed);
        Answer(day, lesson.Questions[0], isRight);
        if (!isRight)
        {
            standing.Apply(new StudyAction(day, StudyActionKind.Read, lesson.Topic.Slug));
            lesson.Questions.Skip(1).ToList().ForEach(question => Answer(day, question, isRight: true));
        }
    }

    /// <summary>
    /// Simulates an exam with the least asked topics, since the real draw is unknown and these affect other days least.
    /// </summary>
    private void TakeExam(DateOnly day)
    {
        foreach (var topic in NewTopics.ListUnstarted(standing).Where(topic => !topic.IsCore).TakeLast(ExamLength)
            .ToList())
        {
            var question = NewTopics.CreateLesson(topic, standing).Questions[0];
            standing.Apply(new DayAnswer(day, question, IsRight(++_topics, _topicsMissed)) { IsInExam = true });
        }
    }

    private void Answer(DateOnly day, string question, bool isRight)
    {
        standing.Apply(new DayAnswer(day, question, isRight));
        if (!isRight)
        {
            standing.Apply(new DayAnswer(day, question, IsRight: true));
        }
    }
}
