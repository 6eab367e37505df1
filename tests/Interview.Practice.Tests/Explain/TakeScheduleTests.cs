using Interview.Practice.Explain;

namespace Interview.Practice.Tests.Explain;

public sealed class TakeScheduleTests
{
    private static readonly DateOnly Start = new(2026, 6, 1);

    /// <summary>A capital letter is a take that counts, and a small one is practice.</summary>
    [Theory]
    [InlineData("0 0 0", "Aaa")]
    [InlineData("0 1 1", "ABb")]
    [InlineData("0 1 2 3 4 5 6", "ABbABbA")]
    [InlineData("0 5 6 7 8", "ABAaB")]
    public void One_take_counts_each_day_and_a_situation_counts_again_after_three(string days, string expected)
    {
        var takes = new List<PastTake>();

        foreach (var day in days.Split(' ').Select(digit => Start.AddDays(digit[0] - '0')))
        {
            var (situation, counts) = new TakeSchedule(["a", "b"], takes).Pick(day);
            takes.Add(new PastTake("topic", situation, day, counts) { Held = false });
        }

        var letters = takes.Select(take => take.Counts ? take.Situation.ToUpperInvariant() : take.Situation);
        Assert.Equal(expected, string.Concat(letters));
    }

    [Fact]
    public void A_take_without_a_decision_uses_up_nothing()
    {
        var schedule = new TakeSchedule(["a", "b"], [new PastTake("topic", "a", Start, Counts: true)]);

        Assert.Equal(("a", true), schedule.Pick(Start));
    }
}
