using System.Globalization;
using Interview.Data.Preferences;

namespace Interview.Web.UnitTests.Study.Progress;

public sealed class StudyDayTests
{
    /// <summary>Covers days of 23, 23.5, 24.5, and 25 hours, and a zone that's a day ahead of its neighbors.</summary>
    [Theory]
    [InlineData("Europe/Berlin", "2026-03-29")]
    [InlineData("Europe/Berlin", "2026-10-25")]
    [InlineData("America/New_York", "2026-03-08")]
    [InlineData("America/New_York", "2026-11-01")]
    [InlineData("Australia/Lord_Howe", "2026-04-05")]
    [InlineData("Australia/Lord_Howe", "2026-10-04")]
    [InlineData("Pacific/Apia", "2026-04-05")]
    public void A_day_runs_from_four_to_four_when_the_clocks_change(string zoneId, string changedOn)
    {
        var zone = TimeZoneInfo.FindSystemTimeZoneById(zoneId);
        var changed = DateOnly.Parse(changedOn, CultureInfo.InvariantCulture);

        foreach (var day in Enumerable.Range(-1, 3).Select(changed.AddDays))
        {
            Assert.Equal(day, GetDay(day.ToDateTime(new TimeOnly(4, 1))));
            Assert.Equal(day, GetDay(day.AddDays(1).ToDateTime(new TimeOnly(3, 59))));
        }

        DateOnly GetDay(DateTime local) =>
            LearnerDays.Unknown.GetDay(new DateTimeOffset(local, zone.GetUtcOffset(local)).ToUniversalTime(), zone);
    }
}
