using Interview.Practice.Learning;
using Interview.Practice.Memory;
using Interview.Practice.Ratings;

namespace Interview.Practice.Tests.Learning;

public sealed class LearnerRecordTests
{
    private static readonly DateTimeOffset Monday = new(2026, 3, 2, 9, 0, 0, TimeSpan.Zero);
    private static readonly SpacedRepetition Schedule = new(FsrsParameters.Default);

    [Theory]
    [InlineData(0.9)]
    [InlineData(0.97)]
    public void A_right_first_answer_comes_back_in_two_days_at_the_earliest(double retention)
    {
        var record = new LearnerRecord(
            [new("a", Monday, 1, 1)], new(FsrsParameters.Default, retention), _ => QuestionRating.OfLevel(3));

        // The stability after Good is 2.3065 days.
        Assert.Equal(Monday.AddDays(2), record.Skills["a"].Memory!.DueAt);
        Assert.False(record.Skills["a"].IsDue(Monday.AddDays(1)));
    }

    [Fact]
    public void Tomorrow_at_nine_is_not_too_early_by_a_minute()
    {
        var first = new PastAnswer("a", Monday, 1, 1);
        var (onTime, early) = (Monday.AddDays(2), Monday.AddDays(2).AddMinutes(-10));

        Assert.True(After(first).Skills["a"].IsDue(early));
        Assert.False(After(first).Skills["a"].IsDue(onTime.AddHours(-13)));
        Assert.Equal(StabilityAfter(onTime), StabilityAfter(early));

        double StabilityAfter(DateTimeOffset at) => After(first, first with { At = at }).Skills["a"].Memory!.Stability;
    }

    [Theory]
    [InlineData(1)]
    [InlineData(19)]
    public void What_is_missed_is_due_when_the_next_day_begins_even_if_it_is_right_a_minute_later(int hoursIntoTheDay)
    {
        var began = Monday.AddHours(-5);
        var missed = new PastAnswer("a", began.AddHours(hoursIntoTheDay), 0, 0) { DayBegan = began };

        var skill = After(missed, missed with { At = missed.At.AddMinutes(1), Score = 1, FirstScore = 1 }).Skills["a"];

        Assert.Equal(After(missed).Skills["a"].Memory, skill.Memory);
        Assert.Equal((false, true), (skill.IsDue(began.AddDays(1).AddMinutes(-1)), skill.IsDue(began.AddDays(1))));
    }

    [Fact]
    public void A_miss_after_a_right_answer_on_the_same_day_counts() => Assert.Equal(
        Monday.AddHours(25),
        After(new("a", Monday, 1, 1), new("a", Monday.AddHours(1), 0, 0)).Skills["a"].Memory!.DueAt);

    [Fact]
    public void The_rating_keeps_up_with_a_learner_who_learns()
    {
        // A quarter of 800 answers are correct, then three quarters of the next 180 (three times the window).
        var answers = Enumerable.Range(0, 980).Select(i => (i % 4 == 0) == (i < 800) ? 1 : 0)
            .Select(score => new PastAnswer("a", Monday, score, score));
        var question = QuestionRating.OfLevel(3) with { Deviation = 1 };

        var record = new LearnerRecord([.. answers], Schedule, _ => question);

        Assert.Equal(.75, record.ChanceToBeRight("a"), .06);
    }

    [Fact]
    public void Only_the_first_try_says_what_was_known()
    {
        var record = After(new PastAnswer("a", Monday, Score: 2.0 / 3, FirstScore: 0));

        Assert.Equal(Monday.AddDays(1), record.Skills["a"].Memory!.DueAt);
        Assert.Equal(2.0 / 3, record.Skills["a"].LastScore);
        Assert.True(record.Rating.Value < Rating.Start.Value);
    }

    [Theory]
    [InlineData(0.8, 2)]
    [InlineData(0.75, 1)]
    public void Four_of_five_parts_are_remembered_and_three_of_four_are_not(double score, int dueAfterDays)
    {
        var record = After(new PastAnswer("a", Monday, score, score));

        Assert.Equal(Monday.AddDays(dueAfterDays), record.Skills["a"].Memory!.DueAt);
    }

    [Fact]
    public void Cramming_moves_no_review()
    {
        var learned = new PastAnswer("a", Monday, 1, 1);
        var crammed = new PastAnswer("a", Monday.AddDays(1), 0, 0, MovesSchedule: false);

        var skill = After(learned, crammed).Skills["a"];

        Assert.Equal(After(learned).Skills["a"].Memory, skill.Memory);
        Assert.Equal(2, skill.Answers);
    }

    [Fact]
    public void A_clock_that_went_back_loses_no_review()
    {
        var record = After(new PastAnswer("a", Monday, 1, 1), new PastAnswer("a", Monday.AddHours(-1), 1, 1));

        Assert.Equal(2, record.Skills["a"].Answers);
        Assert.Equal(Monday.AddDays(2), record.Skills["a"].Memory!.DueAt);
    }

    [Fact]
    public void What_is_known_fades_with_the_memory()
    {
        var record = After(new PastAnswer("a", Monday, 1, 1), new PastAnswer("b", Monday, 0, 0));

        // FSRS defines stability, here 2.3065 days, as the time until recall drops to 90%.
        Assert.Equal(1, record.Skills["a"].Known(Schedule, Monday));
        Assert.InRange(record.Skills["a"].Known(Schedule, Monday.AddDays(2)), 0.90, 0.92);
        Assert.InRange(record.Skills["a"].Known(Schedule, Monday.AddDays(3)), 0.87, 0.90);
        Assert.Equal(0, record.Skills["b"].Known(Schedule, Monday));
    }

    [Theory]
    [InlineData(double.NaN, 1)]
    [InlineData(1, -.1)]
    [InlineData(1.1, 1)]
    public void A_score_outside_its_range_is_refused(double score, double firstScore) =>
        Assert.Throws<ArgumentOutOfRangeException>(() => After(new PastAnswer("a", Monday, score, firstScore)));

    private static LearnerRecord After(params PastAnswer[] answers) =>
        new(answers, Schedule, _ => QuestionRating.OfLevel(3));
}
