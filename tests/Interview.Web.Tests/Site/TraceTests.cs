using System.Diagnostics;
using System.Threading.Channels;
using Interview.Web.Tests.Hiring;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.TestHost;
using OpenTelemetry;
using OpenTelemetry.Trace;

namespace Interview.Web.Tests.Site;

public sealed class TraceTests(TraceTests.TracedApp app) : IClassFixture<TraceTests.TracedApp>
{
    private const string Key = "personal0key";

    [Theory]
    [InlineData($"/assess/{Key}")]
    [InlineData($"/mock/room/{Key}")]
    [InlineData($"/mock/reports/{Key}")]
    [InlineData($"/reports/{Key}")]
    [InlineData($"/teams/join/{Key}")]
    [InlineData($"/emails/off/{Key}")]
    [InlineData($"/plans/calendar/{Key}.ics")]
    [InlineData($"/assess/{Key}/mistyped/address")]
    [InlineData($"/account/reset?token={Key}")]
    public async Task No_trace_has_the_key_of_a_link(string address)
    {
        var cancel = TestContext.Current.CancellationToken;
        using var browser = app.CreateClient();
        browser.DefaultRequestHeaders.UserAgent.ParseAdd(nameof(TraceTests));

        using var answer = await browser.GetAsync(new Uri(address, UriKind.Relative), cancel);

        var trace = await app.Traces.Reader.ReadAsync(cancel).AsTask().WaitAsync(TimeSpan.FromMinutes(2), cancel);
        Assert.Contains("url.path", trace, StringComparison.Ordinal);
        Assert.DoesNotContain(Key, trace, StringComparison.Ordinal);
    }

    /// <summary>The app with a collector on loopback.</summary>
    public sealed class TracedApp : SmallApp
    {
        private readonly WebhookReceiver _collector = new();

        /// <summary>What is exported about each request of these tests.</summary>
        public Channel<string> Traces { get; } = Channel.CreateUnbounded<string>();

        public override async ValueTask DisposeAsync()
        {
            await base.DisposeAsync();
            await _collector.DisposeAsync();
        }

        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder
                .UseSetting("OTEL_EXPORTER_OTLP_ENDPOINT", _collector.Address)
                .UseSetting("OTEL_EXPORTER_OTLP_PROTOCOL", "http/protobuf")
                .ConfigureTestServices(services => services.ConfigureOpenTelemetryTracerProvider(
                    traces => traces.AddProcessor(_ => new Copier(Traces.Writer))));
        }
    }

    private sealed class Copier(ChannelWriter<string> traces) : BaseProcessor<Activity>
    {
        public override void OnEnd(Activity data)
        {
            if (data.GetTagItem("user_agent.original") is nameof(TraceTests))
            {
                traces.TryWrite($"{data.DisplayName} {string.Join(' ', data.TagObjects)}");
            }
        }
    }
}
