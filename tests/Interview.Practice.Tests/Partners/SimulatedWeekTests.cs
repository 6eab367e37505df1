namespace Interview.Practice.Tests.Partners;

public sealed class SimulatedWeekTests
{
    private static readonly TimeZoneInfo[] World = Array.ConvertAll(
        [
            "America/Los_Angeles", "America/Los_Angeles", "America/New_York", "America/New_York", "America/New_York",
            "Europe/London", "Europe/Berlin", "Asia/Kolkata", "Asia/Kolkata", "Australia/Sydney",
        ],
        TimeZoneInfo.FindSystemTimeZoneById);

    /// <summary>The expected values come from a separate simulation of the same rules.</summary>
    [Theory]
    [InlineData(10, false, 73, 3.3, 42, 88)]
    [InlineData(10, true, 85, 2.9, 46, 89)]
    [InlineData(100, false, 88, 3.0, 75, 96)]
    [InlineData(1000, false, 92, 2.9, 90, 99)]
    [Trait("Category", "Slow")]
    public void Most_people_meet_someone_near_their_level_within_a_week(
        int people, bool isOneOffice, int meet, double days, int ownLevel, int oneApart)
    {
        const int Sample = 2000;
        const int Points = 4;

        var met = Enumerable.Range(0, Sample / people)
            .SelectMany(seed => SimulatedWeek.Run(people, isOneOffice ? [People.Berlin] : World, seed))
            .Where(person => person.Met is not null)
            .Select(person => (person.Met!.Gap, Days: (person.Met.Slot.Start - person.Seeker.Since).TotalDays))
            .OrderBy(item => item.Days)
            .ToList();

        Assert.Equal(meet, 100.0 * met.Count / Sample, tolerance: Points);
        Assert.Equal(days, met[met.Count / 2].Days, tolerance: 0.25);
        Assert.Equal(ownLevel, 100.0 * met.Count(item => item.Gap == 0) / met.Count, tolerance: Points);
        Assert.Equal(oneApart, 100.0 * met.Count(item => item.Gap <= 1) / met.Count, tolerance: Points);
    }
}
