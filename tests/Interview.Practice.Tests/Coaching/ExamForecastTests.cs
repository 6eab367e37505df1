using Interview.Practice.Coaching;
using Interview.Practice.Learning;

namespace Interview.Practice.Tests.Coaching;

/// <summary>Simulates learners of known skill. Set FUZZ_SEED to simulate different ones.</summary>
public sealed class ExamForecastTests(ITestOutputHelper output)
{
    private const int LearnersPerGroup = 200;
    private const int Modules = 19;

    private static readonly int[][] ExamPatterns = [[2, 1, 3, 2, 3], [3, 2, 4, 3, 3], [4, 3, 4, 3, 5]];
    private static readonly int[] HistoryLengths = [30, 60, 150];
    private static readonly double[] Skills = [-1, 0, 1, 2];

    private readonly Random _random =
        new(int.Parse(Environment.GetEnvironmentVariable("FUZZ_SEED") ?? "1", provider: null));

    public static TheoryData<string> Models => [.. Sweep.Sample(
        ["logistic", "guessing floor", "flat accuracy", "uneven modules", "mislabeled levels", "guesses"])];

    [Theory, MemberData(nameof(Models))]
    [Trait("Category", "Sampled")]
    public void The_range_contains_the_score_about_four_times_in_five(string model)
    {
        var coverage = MeasureGroups(model);

        Assert.InRange(coverage.Average(), 0.75, 0.87);
        Assert.All(coverage, share => Assert.InRange(share, 0.65, 0.95));
    }

    [Theory, InlineData("always misses"), InlineData("never misses")]
    [Trait("Category", "Slow")]
    public void A_score_that_never_varies_is_always_in_the_range(string model) =>
        Assert.All(MeasureGroups(model), share => Assert.Equal(1, share));

    [Fact]
    public void The_forecast_needs_30_first_answers_and_ignores_reviews()
    {
        var exam = BuildExam(ExamPatterns[1]);
        var misses = Enumerable.Range(0, 30).Select(question => Answer(question, score: 0)).ToList();
        var reviews = Enumerable.Range(0, 30).Select(question => Answer(question, score: 1));

        Assert.Equal((0, 1), ExamForecast.Range(misses.Concat(reviews), ListQuestions(exam), exam));
        Assert.Null(ExamForecast.Range(misses.Take(29), ListQuestions(exam), exam));
    }

    private static PastAnswer Answer(int question, double score) =>
        new($"{question}", DateTimeOffset.UnixEpoch, score, score);

    private static IEnumerable<SyllabusQuestion> ListQuestions(int[] levels) =>
        levels.Select((level, index) => new SyllabusQuestion($"{index}", level, Quizzes: 0));

    private static int[] BuildExam(int[] pattern) => [.. Enumerable.Repeat(pattern, 6).SelectMany(levels => levels)];

    private static double Logistic(double logOdds) => 1 / (1 + Math.Exp(-logOdds));

    /// <summary>A group shares a skill, a history length, and whether it practiced a level below its exam.</summary>
    private List<double> MeasureGroups(string model)
    {
        List<double> coverage =
        [
            .. from levelsBelow in Enumerable.Range(0, 2)
               from length in HistoryLengths
               from skill in Skills
               select Enumerable.Range(0, LearnersPerGroup)
                   .Average(_ => IsScoreInRange(model, skill, length, levelsBelow) ? 1 : 0),
        ];
        output.WriteLine($"{model}: {coverage.Average():P0}, groups {coverage.Min():P0} to {coverage.Max():P0}");
        return coverage;
    }

    private bool IsScoreInRange(string model, double skill, int length, int levelsBelow)
    {
        var exam = BuildExam(ExamPatterns[_random.Next(ExamPatterns.Length)]);
        var strengths = Enumerable.Range(0, Modules).Select(_ => DrawOffset()).ToArray();
        var levels = _random.GetItems(exam, length).Select(level => Math.Max(1, level - levelsBelow)).ToArray();
        var answers = levels.Select((level, index) => Answer(index, Score(level, _random.Next(Modules)))).ToList();

        var (from, to) = ExamForecast.Range(answers, ListQuestions(levels), exam)!.Value;

        var score = exam.Select((level, index) => Score(level, index % Modules)).Sum();
        return score >= from && score <= to;

        int Score(int level, int module) =>
            _random.NextDouble() < GetProbability(model, skill, level, strengths[module]) ? 1 : 0;
    }

    private double GetProbability(string model, double skill, int level, double moduleStrength)
    {
        var logOdds = skill - (Math.Log(3) * (level - 3));
        return model switch
        {
            "logistic" => Logistic(logOdds),
            "guessing floor" => 0.25 + (0.7 * Logistic(logOdds)),
            "flat accuracy" => Logistic(skill),
            "uneven modules" => Logistic(logOdds + moduleStrength),
            "mislabeled levels" => Logistic(logOdds + DrawOffset()),
            "guesses" => 0.25,
            "always misses" => 0,
            "never misses" => 1,
            _ => throw new ArgumentOutOfRangeException(nameof(model), model, "Unknown answer model."),
        };
    }

    private double DrawOffset() => (4 * _random.NextDouble()) - 2;
}
