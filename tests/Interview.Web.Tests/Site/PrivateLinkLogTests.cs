using System.Collections.Concurrent;
using Interview.Web.Site.Hosting.Logging;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Interview.Web.Tests.Site;

/// <summary>What any log provider receives, with every level turned on.</summary>
public sealed class PrivateLinkLogTests(PrivateLinkLogTests.VerboseApp app)
    : IClassFixture<PrivateLinkLogTests.VerboseApp>, IDisposable
{
    /// <summary>As long as a room's key, which is the shortest.</summary>
    private const string ShortKey = "kQx-LmNpRsTuVwYz_aBcDg";

    private const string LongKey = "Zr4Jm0c9-Wq2LxT7vBn_8sKd1FhYp3GaUe6Ni5oXtCw";

    private ILogger Logger => app.Services.GetRequiredService<ILogger<PrivateLinkLogTests>>();

    public void Dispose() => app.Log.Texts.Clear();

    [Fact]
    public async Task A_request_to_any_route_with_a_key_logs_no_key()
    {
        var paths = app.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            .Select(endpoint => endpoint.RoutePattern.RawText ?? "")
            .Where(route => route.Contains("{key}", StringComparison.OrdinalIgnoreCase))
            .Select(route => route.Replace("{key}", ShortKey, StringComparison.OrdinalIgnoreCase))
            .ToList();
        var browser = app.CreateClient();

        foreach (var path in paths)
        {
            var signIn = $"/account/sign-in?returnUrl={Uri.EscapeDataString(path)}";
            using var page = await browser.GetAsync(path, TestContext.Current.CancellationToken);
            using var detour = await browser.GetAsync(signIn, TestContext.Current.CancellationToken);
        }

        Assert.Contains($"/teams/join/{ShortKey}", paths);
        Assert.Contains(app.Log.Texts, text => text.Contains("/teams/join/", StringComparison.Ordinal));
        AssertNotLogged(ShortKey);
    }

    [Fact]
    public void The_name_of_a_backup_is_not_taken_for_a_key()
    {
        const string Backup = "/data/before-upgrade-20270105-212541-692-Partners.db";

        Assert.Equal(Backup, LinkRedactor.Redact(Backup));
    }

    [Theory]
    [InlineData($"https://localhost/assess/{LongKey}", LongKey)]
    [InlineData($"/asess/{LongKey}", LongKey)]
    [InlineData($"mock/ROOM/{ShortKey}", ShortKey)]
    [InlineData($"/account/with/x?returnUrl=%252Fmock%252Froom%252F{ShortKey}", ShortKey)]
    [InlineData($"/account/reset?account=1&token={ShortKey}", ShortKey)]
    [InlineData($"/account/register/finish?link={ShortKey}&returnUrl=%2F", ShortKey)]
    [InlineData($"/signin-oidc?code={ShortKey}&state={ShortKey}", ShortKey)]
    [InlineData($"/_blazor?id={ShortKey}", ShortKey)]
    public void A_key_is_in_no_message_value_scope_or_exception(string url, string key)
    {
        var failure = new InvalidOperationException("It failed.", new TimeoutException($"No answer from {url}."));

        using (Logger.BeginScope("At {Path}", url))
        using (Logger.BeginScope(url))
        using (Logger.BeginScope(new Dictionary<string, object?>(StringComparer.Ordinal) { ["Path"] = url }))
        {
            Logger.LogError(failure, "Navigation to {Uri} failed", new Uri(url, UriKind.RelativeOrAbsolute));
        }

        Assert.Contains(app.Log.Texts, text => text.Contains("TimeoutException: No answer", StringComparison.Ordinal));
        AssertNotLogged(key);
    }

    [Fact]
    public void A_protected_token_is_removed_wherever_it_stands()
    {
        var token = app.Services.GetRequiredService<IDataProtectionProvider>().CreateProtector("link").Protect("Ada");

        Logger.LogWarning("Unknown value {Value}", token);

        AssertNotLogged(token[^20..]);
    }

    [Theory]
    [InlineData("/teams/0195a3f2-7c1e-7b52-9d44-3f1c2a6b8e90/assessments?page=2")]
    [InlineData("POST /assess/{key}/start and /assess/evidence")]
    [InlineData("in /src/Interview.Web/Hiring/Reports/AssessmentReportEndpoints.cs:line 14")]
    [InlineData("trace 4bf92f3577b34da6a3ce929d0e0e4736")]
    public void Text_without_a_key_is_logged_as_it_is(string text)
    {
        Logger.LogWarning("Kept: {Text}", text);

        Assert.Contains($"Kept: {text}", app.Log.Texts);
    }

    private void AssertNotLogged(string key) =>
        Assert.Null(app.Log.Texts.FirstOrDefault(text => text.Contains(key, StringComparison.Ordinal)));

    public sealed class VerboseApp : App
    {
        internal CompleteLog Log { get; } = new();

        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.ConfigureLogging(logging => logging.AddProvider(Log).AddFilter<CompleteLog>(null, LogLevel.Trace));
        }
    }

    /// <summary>Keeps every text that a formatter or an exporter could write.</summary>
    internal sealed class CompleteLog : ILoggerProvider, ILogger
    {
        public ConcurrentQueue<string> Texts { get; } = new();

        public ILogger CreateLogger(string categoryName) => this;

        public bool IsEnabled(LogLevel logLevel) => true;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull
        {
            Keep(state);
            return null;
        }

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter)
        {
            Texts.Enqueue(formatter(state, exception));
            Keep(state);
            for (var cause = exception; cause is not null; cause = cause.InnerException)
            {
                Texts.Enqueue($"{cause.Message} {cause.StackTrace} {cause}");
            }
        }

        public void Dispose()
        {
            // There's nothing to release.
        }

        private void Keep(object? state)
        {
            Texts.Enqueue($"{state}");
            foreach (var (_, value) in state as IEnumerable<KeyValuePair<string, object?>> ?? [])
            {
                Texts.Enqueue($"{value}");
            }
        }
    }
}
