using Interview.Data.Learning;
using Interview.Data.Mocks;
using Interview.Practice.Learning;
using Interview.Practice.Scoring;
using Interview.Questions;
using Interview.Web.Study.Quizzes;

namespace Interview.Web.Study.Scores;

/// <summary>Adds stored answers to a list of scores.</summary>
internal static class ScoreListExtensions
{
    public static ScoreList Add(
        this ScoreList scores, AnswerBatch batch, QuestionBank bank, Func<DateTimeOffset, DateOnly> dayOf) =>
        scores.Add(
            batch.Answers.Select(answer => LearnerAnswer.Of(answer, dayOf(answer.At))),
            [.. batch.Sittings.Select(sitting => ToSitting(sitting, bank))]);

    /// <summary>Adds the drills of short mocks. Their short questions are in the answer log.</summary>
    public static ScoreList Add(
        this ScoreList scores, IEnumerable<ShortMock> interviews, Func<DateTimeOffset, DateOnly> dayOf) =>
        scores.Add(interviews.SelectMany(interview => ListDrillAnswers(interview, dayOf)), sittings: []);

    private static Sitting ToSitting(LoggedSitting logged, QuestionBank bank)
    {
        var isExam = logged.Quiz == ExamGenerator.Slug;
        var fullLength = isExam ? ExamGenerator.Length : bank.FindQuiz(logged.Quiz)?.Questions.Length;
        return new Sitting(logged.Id, logged.Quiz, logged.Title, logged.Questions)
        {
            IsTimed = logged.IsTimed,
            EndedAt = logged.EndedAt,
            IsSubmitted = logged.IsSubmitted,
            IsExam = isExam,
            IsPartial = logged.Questions.Length != fullLength,
        };
    }

    private static IEnumerable<LearnerAnswer> ListDrillAnswers(
        ShortMock interview, Func<DateTimeOffset, DateOnly> dayOf)
    {
        var answers = interview.Answers.Where(
            answer => answer.Step is ShortMockStep.Prediction or ShortMockStep.Fix);
        foreach (var answer in answers)
        {
            // Earlier releases stored only the day on which an interview ended.
            var day = answer.At is { } time ? dayOf(time) : interview.FinishedOn;
            if (day is null)
            {
                continue;
            }

            var at = answer.At ?? new DateTimeOffset(day.Value, TimeOnly.MinValue, TimeSpan.Zero);
            var title = $"{answer.Step}: {interview.Drill?.Question.Trim('"') ?? answer.Subject}";

            // A drill has several predictions, but always the same fix.
            var variant = answer.Step == ShortMockStep.Prediction ? answer.Subject : "";
            var id = $"{interview.Drill?.Mock} {title} {variant}";
            yield return new LearnerAnswer(id, AnswerKind.Question, at, day.Value, !answer.IsMissed)
            {
                Interview = new InterviewDrill(interview.Topic, interview.Number, title),
            };
        }
    }
}
