namespace Interview.Practice.Coaching;

/// <summary>Simulates a learner who follows the plan, with evenly spaced misses at their current level.</summary>
internal sealed class ExpectedLearner(StudyProgress progress)
{
    private readonly double _missRate = 1 - progress.Estimates.Level;
    private int _answers;

    public void Do(DayList list)
    {
        foreach (var item in list.Left)
        {
            foreach (var question in ListQuestions(item))
            {
                _answers++;
                var isRight = (int)(_answers * _missRate) == (int)((_answers - 1) * _missRate);
                progress.Apply(
                    new DayAnswer(list.Day, question, isRight) { IsInExam = item.Activity == Activity.Exam });
            }

            var kind = item.Lessons.IsEmpty ? CompletionChecker.GetActionKind(item.Activity) : StudyActionKind.Read;
            foreach (var subject in item.Lessons.IsEmpty ? item.Subjects : item.ToRead)
            {
                progress.Apply(new StudyAction(list.Day, kind, subject));
            }

            if (item.Activity == Activity.TimedDesign)
            {
                progress.Apply(new Gap(list.Day, GapKind.Stage, $"{item.Subjects[0]}/weakest"));
                progress.Apply(new Gap(list.Day, GapKind.Stage, $"{item.Subjects[0]}/next-weakest"));
            }
        }
    }

    /// <summary>An exam's draw is unknown, so it gets the next question on each of the round's first topics.</summary>
    private IEnumerable<string> ListQuestions(DayItem item) => item.Activity switch
    {
        Activity.Exam => progress.ExamTopics.Take(ExamForecast.ExamLength)
            .Select(topic => Lesson.Draw(topic, hasGuide: false, progress).Question!),
        Activity.Drill => item.Subjects,
        _ => item.ToAnswer,
    };
}
