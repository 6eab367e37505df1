using Interview.Practice.Coaching;
using Interview.Practice.Estimates;

namespace Interview.Practice.Tests.Coaching;

/// <summary>How the answers on one topic, with the questions a to f, decide its standing and its return.</summary>
/// <remarks>
/// An answer is a day, a question, and + for right, - for wrong, or ~ for right while cramming. A capital letter is a
/// decision in the situation of that name.
/// </remarks>
public sealed class StandingTests
{
    private static readonly SyllabusTopic Topic =
        new("topic", TopicPriority.InRound, [.. "abcdef".Select(id => new SyllabusQuestion($"{id}", 3, 0))]);

    private readonly StudyProgress _progress = new(new([Topic], [], _ => "topic"), Learner.For(10));

    private TopicStanding Standing => _progress.GetStanding("topic");

    [Theory]
    [InlineData("", "New")]
    [InlineData("1a-", "Shaky")]
    [InlineData("1a- 1b+", "Started")]
    [InlineData("1a+ 2b+", "Started")]
    [InlineData("1a+ 1b+ 1c+ 1d+", "Started")]
    [InlineData("1a+ 1b+ 2c+", "Solid")]
    [InlineData("1a+ 1b+ 2c~", "Solid")]
    [InlineData("1a+ 1b+ 2c+ 2d-", "Shaky")]
    [InlineData("1a- 1b- 1c- 1d+ 2e+ 2f+", "Started")]
    public void Solid_takes_three_right_answers_from_two_days_and_a_good_chance(string answers, string standing) =>
        AssertStanding(answers, standing);

    [Theory]
    [InlineData("1X-", "Shaky")]
    [InlineData("1X+", "Started")]
    [InlineData("1X+ 1a+ 2Y+", "Solid")]
    [InlineData("1a+ 1b+ 2c+ 3X-", "Shaky")]
    [InlineData("1X- 1X+", "Shaky")]
    [InlineData("1X+ 2X+ 3X+", "Started")]
    [InlineData("1a+ 1b+ 2A+", "Started")]
    public void A_decision_is_an_answer_and_a_banks_question_is_new_once(string answers, string standing) =>
        AssertStanding(answers, standing);

    [Theory]
    [InlineData("1a- 1a+", "Shaky")]
    [InlineData("1a+ 1a-", "Started")]
    [InlineData("1a- 2a+", "Started")]
    [InlineData("1a- 2a~", "Shaky")]
    [InlineData("1a+ 2a-", "Shaky")]
    [InlineData("1a+ 2a+ 3a+ 4a+", "Started")]
    [InlineData("1a+ 1b+ 1c+ 1d+ 1e+ 2a+", "Started")]
    [InlineData("1a+ 1b+ 1c+ 1d+ 1e+ 1f+ 2a+", "Solid")]
    public void A_repeat_counts_on_a_later_day_and_toward_solid_once_nothing_is_new(string answers, string standing) =>
        AssertStanding(answers, standing);

    [Fact]
    public void Solid_lasts_until_a_miss_even_if_other_topics_pull_its_chance_down()
    {
        Apply("1a+ 1b+ 2c+");
        foreach (var other in Enumerable.Range(0, 30))
        {
            _progress.Apply(new DayAnswer(Learner.Date(3), $"{other}", IsRight: false) { Topic = "other" });
        }

        Apply("4a+");

        Assert.InRange(_progress.Estimates.GetChance("topic"), 0, 0.7);
        Assert.Equal(TopicStanding.Solid, Standing);
    }

    [Theory, InlineData(0.25, "Solid"), InlineData(0.9, "Started")]
    public void Easy_guesses_count_for_less(double guessChance, string standing)
    {
        foreach (var day in Enumerable.Range(1, 3))
        {
            _progress.Apply(new DayAnswer(Learner.Date(day), $"{day}", IsRight: true) { GuessChance = guessChance });
        }

        Assert.Equal(standing, $"{Standing}");
    }

    [Fact]
    public void A_familys_new_values_are_a_new_question()
    {
        foreach (var day in Enumerable.Range(1, 3))
        {
            _progress.Apply(new DayAnswer(Learner.Date(day), "a", IsRight: true) { Variant = day });
        }

        Assert.Equal(TopicStanding.Solid, Standing);
    }

    /// <summary>It weighs (1 − 0.5) / 0.8 = 0.625, so the level is (0.625 + 5 × 0.6) / 5.625.</summary>
    [Fact]
    public void A_correct_answer_after_a_hint_counts_like_a_coin_flip()
    {
        _progress.Apply(new DayAnswer(Learner.Monday, "a", IsRight: true) { GuessChance = 0.25, IsHinted = true });

        Assert.Equal(0.6444, _progress.Estimates.Level, tolerance: 0.0001);
    }

    [Theory]
    [InlineData("", null)]
    [InlineData("1a-", 2)]
    [InlineData("1X-", 2)]
    [InlineData("1a- 1b+", 2)]
    [InlineData("1a+", 3)]
    [InlineData("1a- 2b+", 4)]
    [InlineData("1a+ 1b+ 2c+ 3d-", 4)]
    public void A_topic_returns_the_day_after_a_miss_and_otherwise_in_two_days(string answers, int? day)
    {
        Apply(answers);

        Assert.Equal(day is null ? null : Learner.Date(day.Value), _progress.FindReturn("topic")?.BackOn);
    }

    [Fact]
    public void A_solid_topic_waits_a_week_and_then_longer()
    {
        Apply("1a+ 3b+ 5c+");
        var first = _progress.FindReturn("topic")!.Value;
        _progress.Apply(new DayAnswer(first.BackOn, "d", IsRight: true));
        var second = _progress.FindReturn("topic")!.Value;

        Assert.Equal(Learner.Date(5 + 7), first.BackOn);
        Assert.InRange(second.BackOn.DayNumber - first.BackOn.DayNumber, 8, 60);
    }

    private void AssertStanding(string answers, string standing)
    {
        Apply(answers);

        Assert.Equal(standing, $"{Standing}");
    }

    private void Apply(string answers)
    {
        foreach (var answer in answers.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            var (day, isDecision) = (Learner.Date(answer[0] - '0'), char.IsUpper(answer[1]));
            _progress.Apply(new DayAnswer(day, $"{char.ToLowerInvariant(answer[1])}", answer[2] != '-')
            {
                IsCrammed = answer[2] == '~',
                IsDecision = isDecision,
                Topic = isDecision ? "topic" : null,
            });
        }
    }
}
