using System.Diagnostics.Metrics;
using System.Net;
using Interview.Web.Interviews.Ai;
using Interview.Web.Shared.Configuration;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Interview.Web.UnitTests.Interviews.Ai;

public sealed class AiLimitsTests : IDisposable
{
    private readonly KeptLog _log = new();

    public void Dispose() => _log.Dispose();

    [Fact]
    public void A_visitor_who_asks_too_often_leaves_the_model_to_others()
    {
        using var services = CreateServices(roundsPerHour: null);
        var limits = services.GetRequiredService<AiRateLimiter>();
        var visitor = From("192.0.2.1");

        Assert.All(Enumerable.Range(0, AiRateLimiter.MaxPerVisitor), _ => Assert.True(limits.Allow(visitor)));

        Assert.False(limits.Allow(visitor));
        Assert.True(limits.Allow(From("192.0.2.2")));
    }

    [Theory]
    [InlineData(null, "Turn", 400)]
    [InlineData("20", "Turn", 800)]
    [InlineData("1", "Speech", 400)]
    public void The_setting_scales_the_limit_for_all_visitors(string? roundsPerHour, string kind, int expected)
    {
        using var services = CreateServices(roundsPerHour);
        var limits = services.GetRequiredService<AiRateLimiter>();

        var allowed = Enumerable.Range(0, expected + 1)
            .Count(number => limits.Allow(From($"2001:db8::{number}"), Enum.Parse<AiRequestKind>(kind)));

        Assert.Equal(expected, allowed);
    }

    [Fact]
    public void A_refused_request_is_logged_and_counted()
    {
        using var services = CreateServices(roundsPerHour: "1");
        var meters = services.GetRequiredService<IMeterFactory>();
        var measurements = new List<string>();
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (ReferenceEquals(instrument.Meter.Scope, meters))
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<long>(
            (instrument, value, tags, _) => measurements.Add($"{instrument.Name} {tags[0].Value} {value}"));
        listener.Start();
        var limits = services.GetRequiredService<AiRateLimiter>();
        Assert.True(limits.Allow(From("192.0.2.1"), count: AiRateLimiter.MaxPerVisitor));

        Assert.False(limits.Allow(From("192.0.2.2")));

        Assert.Equal("interview.ai.throttled Turn 1", Assert.Single(measurements));
        Assert.Contains("Interviewer:RoundsPerHour", _log.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("0")]
    [InlineData("many")]
    [InlineData("1000001")]
    public void An_invalid_setting_fails_at_startup(string value) =>
        Assert.Throws<SettingException>(() => CreateServices(value));

    private static DefaultHttpContext From(string address) =>
        new() { Connection = { RemoteIpAddress = IPAddress.Parse(address) } };

    private ServiceProvider CreateServices(string? roundsPerHour) => new ServiceCollection()
        .AddLogging(logging => logging.AddProvider(_log))
        .AddAiInterviewer(
            new ConfigurationBuilder().AddInMemoryCollection([new("Interviewer:RoundsPerHour", roundsPerHour)]).Build())
        .BuildServiceProvider();
}
