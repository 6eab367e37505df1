using Interview.Data.Hiring.Sets;
using Interview.Practice.Hiring;
using Interview.Questions;
using Interview.Questions.Kinds.Open;
using Interview.Web.Hiring.Sets.Files;

namespace Interview.Web.UnitTests.Hiring.Reports;

/// <summary>
/// Candidates of known ability take a template whose questions have a known difficulty. Both are in logits, as in the
/// Rasch model. A candidate of average ability gets about 64% on automatic questions, and 40% on the written one.
/// </summary>
internal sealed class SimulatedCohort
{
    private const int RubricPoints = 4;

    private readonly IReadOnlyList<Draw> _draws;
    private readonly Random _random;
    private readonly Dictionary<Question, double> _difficulty = [with(ReferenceEqualityComparer.Instance)];
    private readonly Dictionary<Question, (int Count, double Sum)> _seen = [with(ReferenceEqualityComparer.Instance)];

    /// <summary>Gives each question its difficulty.</summary>
    /// <param name="spread">The standard deviation of difficulty among the questions of one draw.</param>
    public SimulatedCohort(IReadOnlyList<Draw> draws, double spread, Random random)
    {
        _draws = draws;
        _random = random;
        foreach (var question in draws.SelectMany(draw => draw.Pool))
        {
            _difficulty[question] = (question is OpenQuestion ? 0.5 : -0.7) + (spread * NextNormal());
        }
    }

    /// <summary>Reads a template's draws.</summary>
    /// <param name="file">A template's path in the content's <c>sets</c> folder.</param>
    public static List<Draw> ReadDraws(string file)
    {
        var bank = TestContent.Bank;
        var lines = File.ReadLines(Path.Combine(TestContent.Folder, "sets", file));
        var (text, _) = SetMarkdownParser.Parse(string.Join('\n', lines.SkipWhile(line => !line.StartsWith('#'))));
        var questions = SetCheck.Create(text!.Set, [.. bank.QuestionsWithRetired, .. bank.ReservedQuestions])
            .PossibleQuestions;
        return
        [
            .. text.Set.Sections
                .SelectMany(section => section.Parts.Cast<DrawnPart>(), (section, part) => (section.Points, Part: part))
                .Select((row, index) =>
                    new Draw(index, row.Part.Count, row.Points, [.. questions.Where(row.Part.Matches)])),
        ];
    }

    /// <summary>Gives the next candidate a balanced draw, as a test does, and lets them answer it.</summary>
    public Candidate AddCandidate()
    {
        var ability = NextNormal();
        var asked = DrawBalancing.Balanced(
            Enumerable.Range(0, DrawBalancing.Draws).Select(_ => Pick()),
            picked => picked.Sum(item => item.Draw.Points * Expect(item.Question)),
            _draws.Sum(draw => draw.Count * draw.Points * draw.Pool.Average(Expect)));
        var answers = asked.ConvertAll(item =>
            new DrawnAnswer(item.Draw.Row, item.Question.Id, item.Draw.Points, Answer(item.Question, ability)));
        var truth = _draws.Sum(draw => draw.Count * draw.Points * draw.Pool.Average(other => Chance(other, ability)));
        var luck = asked.Sum(item => item.Draw.Points * Chance(item.Question, ability)) - truth;
        return new Candidate(answers, truth, luck);
    }

    private List<(Draw Draw, Question Question)> Pick()
    {
        var picked = new List<(Draw, Question)>();
        foreach (var draw in _draws)
        {
            var pool = draw.Pool.ToArray();
            _random.Shuffle(pool);
            picked.AddRange(pool.Take(draw.Count).Select(question => (draw, question)));
        }

        return picked;
    }

    private double Expect(Question question)
    {
        var (count, sum) = _seen.GetValueOrDefault(question);
        return DrawBalancing.Expected(question.Level, count, count == 0 ? 0 : sum / count);
    }

    private double Answer(Question question, double ability)
    {
        var chance = Chance(question, ability);
        if (question is OpenQuestion)
        {
            return Enumerable.Range(0, RubricPoints).Average(_ => _random.NextDouble() < chance ? 1.0 : 0);
        }

        // Only automatic scores inform later draws.
        var score = _random.NextDouble() < chance ? 1 : 0;
        var (count, sum) = _seen.GetValueOrDefault(question);
        _seen[question] = (count + 1, sum + score);
        return score;
    }

    private double Chance(Question question, double ability) => 1 / (1 + Math.Exp(_difficulty[question] - ability));

    /// <summary>The Box–Muller transform.</summary>
    private double NextNormal() =>
        Math.Sqrt(-2 * Math.Log(1 - _random.NextDouble())) * Math.Cos(Math.Tau * _random.NextDouble());

    internal sealed record Draw(int Row, int Count, double Points, List<Question> Pool);

    /// <summary>A finished attempt.</summary>
    /// <param name="Truth">The points that they would get on average, over all possible draws.</param>
    /// <param name="Luck">How many points more they could expect from the questions that they drew.</param>
    internal sealed record Candidate(List<DrawnAnswer> Answers, double Truth, double Luck)
    {
        public double Points => Answers.Sum(answer => answer.Points * answer.Score);
    }
}
