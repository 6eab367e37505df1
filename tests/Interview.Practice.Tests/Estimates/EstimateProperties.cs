using Interview.Practice.Coaching;
using Interview.Practice.Estimates;

namespace Interview.Practice.Tests.Estimates;

/// <summary>What holds after every answer of seeded random logs.</summary>
public sealed class EstimateProperties
{
    private const int Logs = 200;
    private const double Rounding = 1e-12;

    private static readonly string[] Topics = ["a", "b", "c", "d", "e"];
    private static readonly double[] GuessChances = [0, 1.0 / 15, 0.25, 0.5];

    private static readonly Familiarity[] Repeats =
        [Familiarity.SeenToday, Familiarity.SeenEarlier, Familiarity.SeenEarlierWithNoneNew];

    [Fact]
    public void A_correct_answer_lowers_no_chance_standing_or_forecast() => ForEachAnswer((before, answer, after) =>
    {
        if (!answer.IsRight)
        {
            return;
        }

        Assert.All(Topics, topic => Assert.True(after.GetChance(topic) >= before.GetChance(topic) - Rounding));
        Assert.All(Topics, topic => Assert.True(after.GetStanding(topic) >= before.GetStanding(topic)));
        if (ExamForecast.Predict(before, Topics) is var (from, to))
        {
            var range = ExamForecast.Predict(after, Topics)!.Value;
            Assert.True(range.From >= from && range.To >= to, $"{from} to {to} became {range}.");
        }
    });

    [Fact]
    public void A_miss_raises_no_chance() => ForEachAnswer((before, answer, after) => Assert.All(
        Topics, topic => Assert.True(answer.IsRight || after.GetChance(topic) <= before.GetChance(topic) + Rounding)));

    [Fact]
    public void A_repeat_never_lifts_a_topic_above_the_level() => ForEachAnswer((before, answer, after) =>
    {
        if (answer.Familiarity != Familiarity.New)
        {
            Assert.Equal(before.Level, after.Level);
            var limit = Math.Max(before.GetChance(answer.Topic), after.Level);
            Assert.InRange(after.GetChance(answer.Topic), 0, limit + Rounding);
        }
    });

    [Fact]
    public void One_correct_answer_is_never_solid() => Assert.All(CreateLogs(), log =>
    {
        var estimates = Replay(log.Append(new Answer("other", IsRight: true, GuessChance: 0, Familiarity.New)));

        Assert.NotEqual(TopicStanding.Solid, estimates.GetStanding("other"));
    });

    [Fact]
    public void Without_repeats_correcting_a_past_miss_lowers_nothing() => Assert.All(CreateLogs(), log =>
    {
        var answers = log.FindAll(answer => answer.Familiarity == Familiarity.New);
        var original = Replay(answers);
        foreach (var miss in Enumerable.Range(0, answers.Count).Where(index => !answers[index].IsRight))
        {
            var better = Replay(answers.Select((answer, i) => i == miss ? answer with { IsRight = true } : answer));

            Assert.All(Topics, topic => Assert.True(better.GetChance(topic) >= original.GetChance(topic) - Rounding));
        }
    });

    private static void ForEachAnswer(Action<TopicEstimates, Answer, TopicEstimates> check)
    {
        foreach (var log in CreateLogs())
        {
            var estimates = new TopicEstimates();
            foreach (var answer in log)
            {
                var before = estimates.Copy();
                Record(estimates, answer);
                check(before, answer, estimates);
            }
        }
    }

    private static TopicEstimates Replay(IEnumerable<Answer> log)
    {
        var estimates = new TopicEstimates();
        foreach (var answer in log)
        {
            Record(estimates, answer);
        }

        return estimates;
    }

    private static void Record(TopicEstimates estimates, Answer answer) =>
        estimates.Record(answer.Day, answer.Topic, answer.IsRight, answer.GuessChance, answer.Familiarity);

    private static IEnumerable<List<Answer>> CreateLogs() => Enumerable.Range(0, Logs).Select(CreateLog);

    /// <summary>Each log has its own accuracy. Only a topic that has an answer can be repeated.</summary>
    private static List<Answer> CreateLog(int seed)
    {
        var random = new Random(seed);
        var accuracy = random.NextDouble();
        var log = new List<Answer>();
        for (var left = random.Next(1, 60); left > 0; left--)
        {
            var topic = Topics[random.Next(Topics.Length)];
            var isRepeat = log.Exists(answer => answer.Topic == topic) && random.Next(3) == 0;
            var repeat = Repeats[random.Next(Repeats.Length)];
            var guessChance = GuessChances[random.Next(GuessChances.Length)];
            log.Add(new(topic, random.NextDouble() < accuracy, guessChance, isRepeat ? repeat : Familiarity.New)
            {
                Day = DateOnly.FromDayNumber(log.Count / 10),
            });
        }

        return log;
    }

    private sealed record Answer(string Topic, bool IsRight, double GuessChance, Familiarity Familiarity)
    {
        public DateOnly Day { get; init; }
    }
}
