using Interview.Practice.Partners;
using static Interview.Practice.Tests.Partners.People;

namespace Interview.Practice.Tests.Partners;

/// <summary>Tests the rules for a match: turns, deadlines, lateness, and attendance.</summary>
public sealed class MatchRuleTests
{
    private static readonly string[] Designs = ["shortener", "limiter", "feed", "chat"];

    [Fact]
    public void First_asks_who_left_early_then_the_higher_level_then_who_has_interviewed_more()
    {
        Experience[] inOrder = [new(0, 0) { OwesInterview = true }, new(2, 0), new(1, 9), new(1, 2)];

        Assert.All(inOrder.Zip(inOrder.Skip(1)), two => Assert.Equal(
            (true, false), (TurnOrder.AsksFirst(two.First, two.Second), TurnOrder.AsksFirst(two.Second, two.First))));
    }

    [Theory]
    [InlineData("chat", "", null, "chat")]
    [InlineData(null, "", null, "limiter")]
    [InlineData("gone", "shortener feed", null, "feed")]
    [InlineData(null, "", "limiter", "feed")]
    public void The_task_is_the_wish_or_the_most_asked_new_one_that_the_partner_knows(
        string? wish, string known, string? taken, string task) => Assert.Equal(task, TurnOrder.ChooseTask(
            new(1, 0) { Wish = wish, Designs = ["shortener"] },
            new(1, 0) { Designs = [.. known.Split(' ')] },
            Designs,
            taken));

    [Theory]
    [InlineData(4, 45)]
    [InlineData(10, 40)]
    [InlineData(25, 30)]
    [InlineData(70, 10)]
    [InlineData(71, null)]
    public void For_someone_who_is_late_the_end_stays_and_both_mocks_get_shorter(int late, int? minutes) =>
        Assert.Equal(minutes, new TimeSlot(Monday, 2, 45).MinutesFrom(Monday.AddMinutes(late)));

    [Theory]
    [InlineData(true, 5, 12)]
    [InlineData(false, 5, 48)]
    [InlineData(false, 2, 23)]
    public void A_question_is_open_for_12_hours_or_two_days_without_email(bool isEmailed, int day, int hours) =>
        Assert.Equal(Monday.AddHours(hours), Deadlines.AnswerBy(Monday, At(day, 0), isEmailed));

    [Theory]
    [InlineData(18, false, 3, 15)]
    [InlineData(11, false, 3, 8)]
    [InlineData(10, false, 2, 20)]
    [InlineData(18, true, 2, 18)]
    public void Still_good_is_asked_three_hours_before_or_the_evening_before_and_earlier_after_a_miss(
        int start, bool hasMissed, int day, int hour) =>
        Assert.Equal(At(day, hour + 5), Deadlines.RemindAt(At(3, start + 5), NewYork, hasMissed));

    [Theory]
    [InlineData("+++++++++-", 9, 1, true, true)]
    [InlineData("++-++++-++", 8, 2, false, true)]
    [InlineData("-+-+-", 2, 3, false, false)]
    [InlineData("---+++++", 5, 0, true, true)]
    [InlineData("-++++-++++-", 8, 2, false, true)]
    public void Misses_in_the_last_ten_limit_booking_until_five_are_kept(
        string history, int kept, int misses, bool booksSecond, bool books)
    {
        var record = Attendance.Compute(history.Select((sign, day) => (At(day + 1, 0), sign == '+')), At(12, 0));

        Assert.Equal((kept, misses), (record.Kept, record.Misses));
        Assert.Equal((booksSecond, books), (record.CanBook(booked: 1), record.CanBook(booked: 0)));
    }

    [Fact]
    public void After_three_misses_only_now_is_left_for_two_weeks()
    {
        (DateTimeOffset, bool)[] missed = [(At(1, 0), false), (At(2, 0), false), (At(3, 0), false)];

        Assert.Equal(At(17, 0), Attendance.Compute(missed, At(16, 0)).OnlyNowUntil);
        Assert.True(Attendance.Compute(missed, At(17, 0)).CanBook(booked: 0));
    }
}
