using Interview.Data.Outages;
using Interview.Web.Site.Operating;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Interview.Web.UnitTests.Site.Operating;

public sealed class RecentRequestsTests
{
    private readonly HandClock _clock = new();

    [Fact]
    public void Requests_of_the_last_minute_count()
    {
        var requests = new RecentRequests(_clock);
        Assert.Equal((0, null), requests.GetStatistics());
        requests.Add(seconds: 9);
        _clock.Seconds += 61;
        for (var number = 1; number <= 120; number++)
        {
            requests.Add(number / 8.0);
        }

        Assert.Equal((2.0, TimeSpan.FromSeconds(14.875)), requests.GetStatistics());
    }

    [Fact]
    public void Errors_of_the_last_hour_count()
    {
        using var errors = new RecentErrors(_clock, new HttpContextAccessor(), new DatabaseStatus(_clock));
        errors.Log(LogLevel.Error, default, "old", exception: null, (text, _) => text);
        _clock.Seconds += 3601;
        errors.Log(LogLevel.Warning, default, "no error", exception: null, (text, _) => text);
        errors.Log(LogLevel.Critical, default, "new", exception: null, (text, _) => text);

        Assert.Equal(1, errors.CountRecentByPage()["background work"]);
        Assert.Equal(2, errors.CountSinceStart()["background work"]);
    }

    private sealed class HandClock : TimeProvider
    {
        public long Seconds { get; set; }

        public override long TimestampFrequency => 1;

        public override long GetTimestamp() => Seconds;
    }
}
