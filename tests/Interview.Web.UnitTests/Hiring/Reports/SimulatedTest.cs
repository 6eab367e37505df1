using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Leaks;
using Interview.Data.Hiring.Reports;
using Interview.Questions;
using Interview.Questions.Kinds.SingleChoice;
using Interview.Web.Hiring.Reports;

namespace Interview.Web.UnitTests.Hiring.Reports;

/// <summary>
/// Candidates take a template whose questions are all equally good. Abilities come from N(0, 1), and difficulties from
/// N(−0.4, 1). A candidate who doesn't know an answer guesses.
/// </summary>
internal sealed class SimulatedTest
{
    private const double MeanDifficulty = -0.4;

    /// <summary>The standard deviation of the logarithm of an answer's time.</summary>
    private const double TimeSpread = 0.7;

    private readonly Random _random;
    private readonly Dictionary<string, double> _difficulty = [with(StringComparer.Ordinal)];
    private readonly List<GradedAttempt> _attempts = [];

    /// <summary>Lets the candidates answer.</summary>
    /// <param name="wrongKey">A question whose key names a wrong option, if any.</param>
    public SimulatedTest(List<SimulatedCohort.Draw> draws, int candidates, int seed, Question? wrongKey = null)
    {
        _random = new Random(seed);
        foreach (var question in draws.SelectMany(draw => draw.Pool))
        {
            _difficulty[question.Id] = MeanDifficulty + NextNormal();
        }

        var metadata = new AttemptMetadata(Guid.Empty, Deadline: null, Candidate: null, TimeSpan.Zero, false, []);
        while (_attempts.Count < candidates)
        {
            var ability = NextNormal();
            var items = draws.SelectMany(
                Pick, (draw, question) => Answer(question, draw.Points, ability, question.Id == wrongKey?.Id));
            _attempts.Add(new GradedAttempt(metadata, [.. items]));
        }
    }

    /// <summary>Lists the reason for each question that the team is asked to look at, by the question's ID.</summary>
    public Dictionary<string, string> ListConcerns() => AssessmentStatistics.Compute(_attempts).Items
        .Where(item => ItemConcern.Describe(item) is not null)
        .ToDictionary(item => item.Question.Id, item => ItemConcern.Describe(item)!, StringComparer.Ordinal);

    /// <summary>Determines whether any question seems to have leaked.</summary>
    public bool SuspectsLeak() => _attempts.SelectMany(attempt => attempt.Answers)
        .GroupBy(
            answer => answer.ContentHash,
            answer => (new TimedAnswer(default, answer.Score!.Value, answer.Took), answer.RestScore),
            StringComparer.Ordinal)
        .Any(answers => Exposure.Of(seen: 0, [.. answers]).Leak is not null);

    private IEnumerable<Question> Pick(SimulatedCohort.Draw draw)
    {
        var pool = draw.Pool.ToArray();
        _random.Shuffle(pool);
        return pool.Take(draw.Count);
    }

    private AttemptItem Answer(Question question, double points, double ability, bool hasWrongKey)
    {
        var knows = _random.NextDouble() < 1 / (1 + Math.Exp(_difficulty[question.Id] - ability));
        var answer = new ScoredAnswer(question, Response: null, knows ? 1 : 0);
        if (question is SingleChoiceQuestion choice)
        {
            var key = choice.Options.Index().First(option => option.Item.IsRight).Index;
            var truth = hasWrongKey ? (key + 1) % choice.Options.Length : key;
            var picked = knows ? truth : _random.Next(choice.Options.Length);
            answer = new ScoredAnswer(question, $"{picked}", picked == key ? 1 : 0);
        }

        var took = TimeSpan.FromMinutes(Math.Exp(TimeSpread * NextNormal()));
        return new AttemptItem(0, "", question, question.Id, points, answer.Response, answer.Score, took)
        {
            History = new KeyHistory(question, [], []),
            Scoring = new AnswerScoring(answer, Correction: null),
            Asked = answer,
        };
    }

    /// <summary>The Box–Muller transform.</summary>
    private double NextNormal() =>
        Math.Sqrt(-2 * Math.Log(1 - _random.NextDouble())) * Math.Cos(Math.Tau * _random.NextDouble());
}
