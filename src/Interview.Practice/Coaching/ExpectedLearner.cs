using Interview.Practice.Explain;

namespace Interview.Practice.Coaching;

/// <summary>Simulates a learner who follows the plan, with evenly spaced misses at their current level.</summary>
internal sealed class ExpectedLearner(StudyProgress progress)
{
    private readonly double _missRate = 1 - progress.Estimates.Level;
    private int _answerCount;

    public void Do(DayList list)
    {
        foreach (var item in list.Left)
        {
            AnswerQuestions(list.Day, item);
            RecordActions(list.Day, item);
            if (item.Activity == Activity.Explain)
            {
                PassTakes(list.Day, item);
            }
            else if (item.Activity == Activity.TimedDesign)
            {
                progress.Apply(new StudyGap(list.Day, GapKind.Stage, $"{item.Subjects[0]}/weakest"));
                progress.Apply(new StudyGap(list.Day, GapKind.Stage, $"{item.Subjects[0]}/next-weakest"));
            }
        }
    }

    private void AnswerQuestions(DateOnly day, DayItem item)
    {
        foreach (var question in ListQuestions(item))
        {
            // An answer is a miss whenever the expected number of misses reaches the next whole number.
            var missesBefore = (int)(_answerCount * _missRate);
            _answerCount++;
            var missesAfter = (int)(_answerCount * _missRate);
            var isRight = missesAfter == missesBefore;
            progress.Apply(new DayAnswer(day, question, isRight) { IsInExam = item.Activity == Activity.Exam });
        }
    }

    private void PassTakes(DateOnly day, DayItem item)
    {
        foreach (var topic in item.Subjects)
        {
            var (situation, counts) = progress.GetTakeSchedule(progress.Syllabus.FindTopic(topic)!).Pick(day);
            progress.Apply(new PastTake(topic, situation, day, counts) { Held = true, Said = 0 });
        }
    }

    private void RecordActions(DateOnly day, DayItem item)
    {
        var hasLessons = !item.Lessons.IsEmpty;
        var kind = hasLessons ? StudyActionKind.Read : CompletionChecker.GetActionKind(item.Activity);
        var subjects = hasLessons ? item.ToRead : item.Subjects;
        foreach (var subject in subjects)
        {
            progress.Apply(new StudyAction(day, kind, subject));
        }
    }

    private IEnumerable<string> ListQuestions(DayItem item) => item.Activity switch
    {
        Activity.Exam => ListExamTopics().Select(topic => Lesson.DrawQuestion(topic, progress)),
        Activity.Drill => item.Subjects,
        _ => item.ToAnswer,
    };

    /// <summary>An exam's draw is unknown. It gets the started topics, so that the others keep their lessons.</summary>
    private IEnumerable<string> ListExamTopics()
    {
        var started = progress.ExamTopics.Where(progress.HasStarted).ToList();
        return (started.Count > 0 ? started : progress.ExamTopics).Take(ExamForecast.ExamLength);
    }
}
