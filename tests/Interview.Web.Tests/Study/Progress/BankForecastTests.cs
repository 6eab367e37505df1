using Interview.Mocks.Rounds;
using Interview.Practice.Coaching;
using Interview.Practice.Learning;
using Interview.Questions;
using Interview.Web.Library.Questions;
using Interview.Web.Study.Quizzes;

namespace Interview.Web.Tests.Study.Progress;

/// <summary>
/// Simulated learners answer the 30-question quiz and up to 60 more questions, then take a generated exam. Set
/// FUZZ_SEED to simulate different ones.
/// </summary>
[Trait("Category", "Slow")]
public sealed class BankForecastTests(ITestOutputHelper output)
{
    private const int Learners = 500;

    private static readonly QuestionBank Bank = Hosting.App.WholeBank.Value;

    private readonly Random _random =
        new(int.Parse(Environment.GetEnvironmentVariable("FUZZ_SEED") ?? "1", provider: null));

    [Theory, InlineData(0), InlineData(0.25), InlineData(1), InlineData(4)]
    public void The_range_contains_the_score_about_four_times_in_five(double oddsOfKnowingAtSeniorLevel)
    {
        var coverage = Enumerable.Range(0, Learners).Average(_ => IsScoreInRange(oddsOfKnowingAtSeniorLevel) ? 1 : 0);

        output.WriteLine($"Odds of {oddsOfKnowingAtSeniorLevel}: {coverage:P0}");
        Assert.InRange(coverage, 0.72, 0.9);
    }

    private bool IsScoreInRange(double odds)
    {
        var level = _random.GetItems(Enum.GetValues<InterviewLevel>(), 1)[0];
        var seen = Bank.FindQuiz(MainQuiz.Slug)!.Questions
            .ToDictionary(question => question.Id, StringComparer.Ordinal);
        for (var earlierExams = _random.Next(3); earlierExams > 0; earlierExams--)
        {
            DrawExam().ForEach(question => seen[question.Id] = question);
        }

        var (from, to) = ExamForecast.Range(
            seen.Values.Select(question => Answer(question, odds)),
            seen.Values.Select(question => new SyllabusQuestion(question.Id, question.Level, Quizzes: 0)),
            ExamGenerator.GetLevels(level))!.Value;

        var score = DrawExam().Sum(question => Answer(question, odds).Score);
        return score >= from && score <= to;

        List<Question> DrawExam() =>
            [.. ExamGenerator.Draw(Bank, level, id => seen.ContainsKey(id) ? 1 : 0, (ulong)_random.Next()).Questions];
    }

    /// <summary>A learner who doesn't know the answer guesses, which only works for questions with options.</summary>
    private PastAnswer Answer(Question question, double oddsAtSeniorLevel)
    {
        var odds = oddsAtSeniorLevel / Math.Pow(2, question.Level - 3);
        var knowsAnswer = _random.NextDouble() < odds / (1 + odds);
        var score = knowsAnswer || _random.NextDouble() < GuessScore.Compute(question) ? 1 : 0;
        return new PastAnswer(question.Id, DateTimeOffset.UnixEpoch, score, score);
    }
}
