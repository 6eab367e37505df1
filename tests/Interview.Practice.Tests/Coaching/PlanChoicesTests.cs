using Interview.Practice.Coaching;
using Interview.Practice.Planning;

namespace Interview.Practice.Tests.Coaching;

public sealed class PlanChoicesTests
{
    private static readonly DateOnly Monday = new(2027, 1, 4);

    private static readonly PlanChoices Plan = new(Level: 3) { Dates = new(Monday.AddDays(-7), Weekdays.All) };

    [Theory]
    [InlineData(null, null, null, 45)]
    [InlineData(null, 120, null, 45)]
    [InlineData(null, null, 120, 120)]
    [InlineData(0, null, null, 90)]
    [InlineData(5, 120, 90, 120)]
    [InlineData(-1, 120, 90, 45)]
    [InlineData(-8, null, 90, 90)]
    public void Days_are_full_before_an_interview_or_with_a_preset(int? daysLeft, int? own, int? preset, int expected)
    {
        DateOnly? interview = daysLeft is { } days ? Monday.AddDays(days) : null;

        var goal = (Plan with { Interview = interview, Minutes = own, PresetMinutes = preset }).ToGoal(Monday);

        Assert.Equal(expected, goal.Minutes);
    }

    [Fact]
    public void An_interview_needs_a_plan() =>
        Assert.Empty(new PlanChoices(Level: 3) { Interview = Monday }.ToGoal(Monday).Interviews);

    [Fact]
    public void A_day_is_off_by_its_date_or_its_weekday()
    {
        var choices = Plan with { Dates = new(Monday, Weekdays.Monday | Weekdays.Sunday), DaysOff = [Monday] };

        var goal = choices.ToGoal(Monday);

        Assert.Equal([6, 7], Enumerable.Range(0, 8).Where(day => !goal.IsOff(Monday.AddDays(day))));
    }
}
