using System.Globalization;
using Interview.Data.Learning;
using Interview.Data.Preferences;
using Interview.Practice.Learning;
using Interview.Questions.Tests;
using Interview.Web.Shared.Controls;
using Interview.Web.Study.Progress;

namespace Interview.Web.UnitTests.Study.Progress;

public sealed class ProgressReportTests : IDisposable
{
    private readonly ContentFolder _folder = new ContentFolder()
        .Write("questions/replication/overlap.md", Samples.SingleChoice);

    public void Dispose()
    {
        VisitorLocale.TimeZone = null;
        _folder.Dispose();
    }

    /// <summary>Covers days of 23, 23.5, 24.5, and 25 hours, and a zone that's a day ahead of its neighbors.</summary>
    [Theory]
    [InlineData("Europe/Berlin", "2026-03-29")]
    [InlineData("Europe/Berlin", "2026-10-25")]
    [InlineData("America/New_York", "2026-03-08")]
    [InlineData("America/New_York", "2026-11-01")]
    [InlineData("Australia/Lord_Howe", "2026-04-05")]
    [InlineData("Australia/Lord_Howe", "2026-10-04")]
    [InlineData("Pacific/Apia", "2026-04-05")]
    public void Each_day_counts_once_by_the_clock_of_the_reader_also_when_that_is_changed(string zone, string changed)
    {
        VisitorLocale.TimeZone = TimeZoneInfo.FindSystemTimeZoneById(zone);
        var day = DateOnly.Parse(changed, CultureInfo.InvariantCulture);

        // A minute after 4 in the morning, and a minute before: both ends of the three days around the change.
        var minutes = from ago in Enumerable.Range(-1, 3)
                      from minute in new[] { 1, (24 * 60) - 1 }
                      select Moment(day.AddDays(ago).ToDateTime(new TimeOnly(4, 0)).AddMinutes(minute));

        Assert.Equal(new Streak(Days: 3, InARow: 3), Report([.. minutes]).Streak);
        Assert.Equal(new Streak(Days: 1, InARow: 1), Report(
            Moment(day.ToDateTime(new TimeOnly(4, 1))),
            Moment(day.AddDays(1).ToDateTime(new TimeOnly(3, 59)))).Streak);
    }

    private static DateTimeOffset Moment(DateTime local) =>
        new DateTimeOffset(local, VisitorLocale.TimeZone!.GetUtcOffset(local)).ToUniversalTime();

    private ProgressReport Report(params DateTimeOffset[] answeredAt)
    {
        var timeZone = VisitorLocale.TimeZone ?? TimeZoneInfo.Utc;
        var answers = new AnswerSummary(LearnerSettings.Default, LearnerDays.Unknown, timeZone)
            .Add([.. answeredAt.Select(at => new PastAnswer("replication/overlap", at, 1, 1))]);
        return new ProgressReport(_folder.Load(), new Learner(LearnerSettings.Default, answers), answeredAt[^1]);
    }
}
