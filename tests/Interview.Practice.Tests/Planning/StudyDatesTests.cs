using Interview.Practice.Planning;

namespace Interview.Practice.Tests.Planning;

/// <summary>Dates are written as days of June 2026, which begins with a Monday.</summary>
public sealed class StudyDatesTests
{
    private const Weekdays FourAWeek = Weekdays.Monday | Weekdays.Tuesday | Weekdays.Thursday | Weekdays.Saturday;

    [Theory]
    [InlineData(1, Weekdays.All, "1 2 3 4 5 6 7")]
    [InlineData(1, FourAWeek, "1 2 4 6 8 9 11")]
    [InlineData(3, FourAWeek, "4 6 8 9 11 13 15")]
    [InlineData(1, Weekdays.Sunday, "7 14 21 28 35 42 49")]
    public void Each_day_of_a_plan_has_the_next_chosen_weekday(int first, Weekdays week, string dates) =>
        Assert.Equal(dates, Text(new StudyDates(June(first), week).Planned(7)));

    [Fact]
    public void There_must_be_a_weekday_to_study_on() =>
        Assert.Throws<ArgumentException>(() => new StudyDates(June(1), Weekdays.None));

    private static DateOnly June(int day) => new DateOnly(2026, 6, 1).AddDays(day - 1);

    private static string Text(IEnumerable<DateOnly> dates) =>
        string.Join(' ', dates.Select(date => date.DayNumber - June(1).DayNumber + 1));
}
