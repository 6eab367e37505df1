using Interview.Practice.Learning;
using Interview.Practice.Memory;

namespace Interview.Practice.Tests.Learning;

public sealed class SkillRecordTests
{
    private static readonly DateTimeOffset Monday = new(2026, 3, 2, 9, 0, 0, TimeSpan.Zero);
    private static readonly SpacedRepetition Schedule = new(FsrsParameters.Default);

    [Theory]
    [InlineData(0.9)]
    [InlineData(0.97)]
    public void A_right_first_answer_comes_back_in_two_days_at_the_earliest(double retention)
    {
        var skill = SkillRecord.After(null, new("a", Monday, 1, 1), new(FsrsParameters.Default, retention));

        // The stability after Good is 2.3065 days.
        Assert.Equal(Monday.AddDays(2), skill.Memory!.DueAt);
    }

    [Fact]
    public void A_review_that_is_ten_minutes_early_counts_as_on_time()
    {
        var first = new PastAnswer("a", Monday, 1, 1);
        var onTime = Monday.AddDays(2);

        Assert.Equal(StabilityAfter(onTime), StabilityAfter(onTime.AddMinutes(-10)));

        double StabilityAfter(DateTimeOffset at) => After(first, first with { At = at }).Memory!.Stability;
    }

    [Theory]
    [InlineData(1)]
    [InlineData(19)]
    public void What_is_missed_is_due_the_next_day_even_if_it_is_right_a_minute_later(int hoursIntoTheDay)
    {
        var began = Monday.AddHours(-5);
        var missed = new PastAnswer("a", began.AddHours(hoursIntoTheDay), 0, 0) { DayBegan = began };

        var skill = After(missed, missed with { At = missed.At.AddMinutes(1), Score = 1, FirstScore = 1 });

        Assert.Equal(After(missed).Memory, skill.Memory);
        Assert.InRange(skill.Memory!.DueAt, began.AddDays(1), began.AddDays(2));
    }

    [Fact]
    public void A_miss_after_a_right_answer_on_the_same_day_counts() => Assert.Equal(
        Monday.AddHours(25),
        After(new("a", Monday, 1, 1), new("a", Monday.AddHours(1), 0, 0)).Memory!.DueAt);

    [Fact]
    public void Only_the_first_try_says_what_was_known()
    {
        var record = After(new PastAnswer("a", Monday, Score: 2.0 / 3, FirstScore: 0));

        Assert.Equal(Monday.AddDays(1), record.Memory!.DueAt);
        Assert.Equal(2.0 / 3, record.LastScore);
    }

    [Theory]
    [InlineData(0.8, 2)]
    [InlineData(0.75, 1)]
    public void Four_of_five_parts_are_remembered_and_three_of_four_are_not(double score, int dueAfterDays)
    {
        var record = After(new PastAnswer("a", Monday, score, score));

        Assert.Equal(Monday.AddDays(dueAfterDays), record.Memory!.DueAt);
    }

    [Fact]
    public void Cramming_moves_no_review()
    {
        var learned = new PastAnswer("a", Monday, 1, 1);
        var crammed = new PastAnswer("a", Monday.AddDays(1), 0, 0, MovesSchedule: false);

        var skill = After(learned, crammed);

        Assert.Equal(After(learned).Memory, skill.Memory);
        Assert.Equal(2, skill.Answers);
    }

    [Fact]
    public void A_clock_that_went_back_loses_no_review()
    {
        var record = After(new PastAnswer("a", Monday, 1, 1), new PastAnswer("a", Monday.AddHours(-1), 1, 1));

        Assert.Equal(2, record.Answers);
        Assert.Equal(Monday.AddDays(2), record.Memory!.DueAt);
    }

    private static SkillRecord After(params PastAnswer[] answers) =>
        answers.Aggregate((SkillRecord?)null, (skill, answer) => SkillRecord.After(skill, answer, Schedule))!;
}
