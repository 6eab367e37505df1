using System.Diagnostics;
using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Interview.Web.Shared.Configuration;
using Interview.Web.Site.Hosting;
using Interview.Web.Site.Operating.Monitoring;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Site.Operating;

/// <summary>These tests run alone, because OpenTelemetry collects the meters of every app in the process.</summary>
[Collection(nameof(MetricsTests))]
[CollectionDefinition(nameof(MetricsTests), DisableParallelization = true)]
public sealed partial class MetricsTests
{
    private const string Token = "a-token-for-these-tests";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [GeneratedRegex("interview_[a-z_]+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex MetricName { get; }

    [Fact]
    [Trait("Category", "External")]
    public async Task Every_query_of_the_rules_and_the_dashboard_works_on_a_real_Prometheus()
    {
        await using var prometheus = new Prometheus();
        await using var app = new MeasuredApp();
        app.UseKestrel(0);
        app.StartServer();
        var server = app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!;
        app.ClientOptions.BaseAddress = new Uri(server.Addresses.First());
        using var browser = app.CreateClient();
        await prometheus.Start(app.ClientOptions.BaseAddress, Token);
        await browser.Answer("replication/overlap", ("answer", "0"));
        await app.Services.GetRequiredService<SiteMonitor>().Refresh(Cancel);

        // A rate needs two values.
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(200));
        while ((await prometheus.Query("rate(interview_backup_age_seconds[5m])")).Length == 0)
        {
            await timer.WaitForNextTickAsync(patience.Token);
        }

        var rules = await prometheus.Rules();
        var names = rules.SelectMany(rule => MetricName.Matches(rule)).Select(name => name.Value);
        foreach (var query in DashboardQueries().Concat(names))
        {
            Assert.True((await prometheus.Query(query)).Length > 0, $"Nothing is found by {query}");
        }

        var found = await Task.WhenAll(rules.Select(prometheus.Query));
        Assert.Equal(6, rules.Length);
        Assert.Contains("backup", rules.Where((_, at) => found[at].Length > 0).Single(), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task Each_alert_fires_within_two_minutes_and_not_before()
    {
        var start = new ProcessStartInfo(Prometheus.Program("promtool"), ["test", "rules", "alert-cases.yaml"])
        {
            WorkingDirectory = Prometheus.Files,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        };

        using var check = Process.Start(start)!;
        var said = await Task.WhenAll(
            check.StandardOutput.ReadToEndAsync(Cancel), check.StandardError.ReadToEndAsync(Cancel));
        await check.WaitForExitAsync(Cancel);

        Assert.True(check.ExitCode == 0, string.Concat(said));
    }

    [Fact]
    public async Task Only_the_token_opens_the_metrics_and_they_need_no_database()
    {
        await using var app = new MeasuredApp();
        using var browser = app.CreateClient();
        await app.Query("ALTER TABLE nodes RENAME TO gone");
        await app.Services.GetRequiredService<SiteMonitor>().Refresh(Cancel);

        foreach (var header in new[] { "", "Bearer", $"Bearer {Token}x", $"Basic {Token}", Token })
        {
            Assert.Equal((HttpStatusCode.Unauthorized, ""), await Fetch(browser, header));
        }

        var (status, metrics) = await Fetch(browser, $"Bearer {Token}");
        Assert.Equal(HttpStatusCode.OK, status);
        Assert.Matches("\ninterview_database_up[{}]* 0", metrics);
    }

    [Fact]
    public async Task Without_a_token_there_are_no_metrics()
    {
        await using var app = new SmallApp();

        Assert.Equal(HttpStatusCode.NotFound, (await Fetch(app.CreateClient(), "Bearer ")).Status);
    }

    [Fact]
    public void A_token_that_could_be_guessed_is_refused()
    {
        using var settings = new ConfigurationManager { ["Metrics:Token"] = "secret" };

        Assert.Throws<SettingException>(settings.GetMetricsToken);
    }

    private static async Task<(HttpStatusCode Status, string Text)> Fetch(HttpClient client, string authorization)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/metrics");
        request.Headers.TryAddWithoutValidation("Authorization", authorization);
        using var answer = await client.SendAsync(request, Cancel);
        return (answer.StatusCode, await answer.Content.ReadAsStringAsync(Cancel));
    }

    private static IEnumerable<string> DashboardQueries() =>
        from panel in JsonSerializer
            .Deserialize<JsonElement>(File.ReadAllText(Path.Combine(Prometheus.Files, "grafana.json")))
            .GetProperty("panels").EnumerateArray()
        from target in panel.GetProperty("targets").EnumerateArray()
        select target.GetProperty("expr").GetString()!.Replace("$__rate_interval", "5m", StringComparison.Ordinal);

    private sealed class MeasuredApp : SmallApp
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.UseSetting("Metrics:Token", Token);
        }
    }
}
