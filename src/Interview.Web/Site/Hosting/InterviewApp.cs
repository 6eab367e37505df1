using System.Collections.Immutable;
using System.IO.Compression;
using Interview.Data;
using Interview.Data.Accounts;
using Interview.Data.Drafts;
using Interview.Data.Presses;
using Interview.Data.Visitors;
using Interview.Questions;
using Interview.Web.Accounts;
using Interview.Web.Accounts.Access;
using Interview.Web.Accounts.Renewing;
using Interview.Web.Accounts.SecondFactors;
using Interview.Web.Accounts.SigningIn;
using Interview.Web.Hiring.Api;
using Interview.Web.Shared.Configuration;
using Interview.Web.Shared.Content;
using Interview.Web.Shared.Drafts;
using Interview.Web.Shared.Forms;
using Interview.Web.Shared.Visitors;
using Interview.Web.Simulations;
using Interview.Web.Simulations.Embedding;
using Interview.Web.Simulations.Widgets;
using Interview.Web.Site.Hosting.Draining;
using Interview.Web.Site.Hosting.Logging;
using Interview.Web.Site.Hosting.Warmup;
using Interview.Web.Site.Layout;
using Interview.Web.Study.Preferences;
using Microsoft.AspNetCore.HttpOverrides;
using Microsoft.AspNetCore.HttpsPolicy;
using Microsoft.AspNetCore.ResponseCompression;
using Microsoft.Extensions.Logging.Console;
using MudBlazor;
using MudBlazor.Services;

namespace Interview.Web.Site.Hosting;

/// <summary>Configures the app's services and middleware pipeline.</summary>
internal static class InterviewApp
{
    /// <summary>A change includes the new text twice, and the longest text is 20,000 three-byte characters.</summary>
    private const int MaxMessageBytes = 128 * 1024;

    private const int MaxDisconnectedCircuits = 200;

    private static readonly ImmutableArray<PathString> LongPages = ["/guides", "/designs", "/glossary", "/sources"];

    public static void AddInterview(this WebApplicationBuilder builder)
    {
        // The stylesheets are outside this project. Until the app is published, a manifest locates them.
        builder.WebHost.UseStaticWebAssets();
        builder.WebHost.ConfigureKestrel(server => server.AddServerHeader = false);

        builder.Services
            .AddSingleton(TimeProvider.System)
            .AddContent()
            .AddInterviewData(builder.Configuration.GetDatabaseOptions())
            .AddHttpContextAccessor()
            .AddVisitors()
            .AddDrafts()
            .AddAccounts(builder.Configuration, builder.Environment)
            .AddSingleton<CircuitLimitMiddleware>()
            .AddFeatures(builder.Configuration)
            .AddWarmup()
            .AddHsts(ConfigureHsts(builder.Configuration))
            .AddResponseCompression(compression => compression.EnableForHttps = true)
            .Configure<ZstandardCompressionProviderOptions>(zstd => zstd.CompressionOptions = new() { Quality = 6 })
            .Configure<BrotliCompressionProviderOptions>(brotli => brotli.Level = CompressionLevel.Optimal);
        NewVisitorCachePolicy.AddTo(builder.Services);
        AddOperations(builder);
        AddPages(builder.Services);
    }

    public static void UseInterview(this WebApplication app)
    {
        // Load eagerly, so that a missing folder fails at startup instead of on the first request.
        _ = app.Services.GetRequiredService<QuestionBank>();

        app.UseWarmup();
        UseHeaders(app);
        app.UseMiddleware<HeadRequestMiddleware>();
        app.UseMiddleware<UnbufferedEventStreams>();
        app.UseMetrics();
        app.UseErrorPages();
        if (!app.Environment.IsDevelopment())
        {
            app.UseHsts();
        }

        app.UseApiProblems();
        app.UseVisitorLocale();
        app.UseRouting();
        app.UseMiddleware<OutageMiddleware>();
        app.UseMiddleware<VersionedAssetMiddleware>();
        UseCircuits(app);
        UseVisitors(app);
        app.UseMiddleware<CircuitLimitMiddleware>();
        app.UseMiddleware<ScenarioThrottlingMiddleware>();
        app.UseMiddleware<TimeZoneMiddleware>();
        app.UseMiddleware<AccessLogMiddleware>();
        app.UseAuthorization();
        UseCachingAndCompression(app);
        UseFormsAndJson(app);
        MapPages(app);
    }

    private static void UseHeaders(WebApplication app)
    {
        app.UseForwardedHeaders(new ForwardedHeadersOptions
        {
            ForwardedHeaders = ForwardedHeaders.XForwardedFor | ForwardedHeaders.XForwardedProto,
        });
        app.UseMiddleware<SecurityHeadersMiddleware>();
        app.UseMiddleware<HostCookieMiddleware>();
        app.UseMiddleware<FullLoadMiddleware>();
    }

    private static void UseVisitors(WebApplication app)
    {
        app.UseMiddleware<CookielessFrameMiddleware>();
        app.UseMiddleware<AnonymousAssetMiddleware>();
        app.UseAuthentication();
        app.UseMiddleware<ReauthenticationMiddleware>();
        app.UseMiddleware<RenewalMiddleware>();
        app.UseMiddleware<RequireSignInMiddleware>();
        app.UseMiddleware<NewVisitorLimitMiddleware>();
    }

    private static void UseCachingAndCompression(WebApplication app)
    {
        app.UseOutputCache();
        app.UseWhen(CanCompress, pages => pages.UseResponseCompression());
    }

    /// <summary>
    /// Whether a response is long, and its compressed length can't reveal a secret. For some pages, that's only true
    /// if they don't echo a query.
    /// </summary>
    private static bool CanCompress(HttpContext context)
    {
        var path = context.Request.Path;
        var isSafeWithoutQuery = path.Value is "/questions" or "/mock" or "/practice/offline"
            || path.StartsWithSegments("/scenarios", StringComparison.Ordinal)
            || (path == "/" && context.User.GetVisitorId() is null);
        return LongPages.Any(page => path.StartsWithSegments(page, StringComparison.Ordinal))
            || context.IsFramesRequest()
            || (isSafeWithoutQuery && !context.Request.QueryString.HasValue);
    }

    private static void UseFormsAndJson(WebApplication app)
    {
        app.UseMiddleware<JsonCharsetMiddleware>();
        app.UseMiddleware<FormGuardMiddleware>();
        app.UseMiddleware<DraftCleanupMiddleware>();
        app.UseMiddleware<RepeatedPressMiddleware>();
        app.UseMiddleware<MissingFormMiddleware>();
    }

    private static void UseCircuits(WebApplication app)
    {
        app.UseWebSockets();
        app.UseMiddleware<CircuitOriginMiddleware>();
        app.UseMiddleware<CircuitDrainMiddleware>();
    }

    /// <summary>Reads the setting eagerly, so that an invalid value fails at startup.</summary>
    private static Action<HstsOptions> ConfigureHsts(IConfiguration configuration)
    {
        var includesSubDomains = configuration.HstsIncludesSubDomains();
        return hsts =>
        {
            hsts.MaxAge = TimeSpan.FromDays(365);
            hsts.IncludeSubDomains = includesSubDomains;
        };
    }

    private static void AddOperations(WebApplicationBuilder builder)
    {
        builder.Logging.AddConsoleFormatter<JsonLinesFormatter, ConsoleFormatterOptions>();
        builder.Services.AddSingleton<LoggerFactory>().AddSingleton<ILoggerFactory, RedactingLoggerFactory>();
        builder.Services.AddDraining().AddTelemetry(builder.Configuration).AddHealth().AddSingleton<TempFolderCheck>();
        if (builder.Configuration.GetDatabaseOptions().Provider == DatabaseProvider.PostgreSQL)
        {
            PrewarmedServer.Decorate(builder.Services);
        }

        if (BackupSettings.Read(builder.Configuration) is { } backups)
        {
            builder.Services.AddHostedService(services => ActivatorUtilities.CreateInstance<DailyBackupService>(
                services, backups, builder.Configuration.GetDatabaseOptions()));
        }

        var visitorRetention = builder.Configuration.GetVisitorRetention();
        builder.Services.AddHostedService(services => new VisitorRetentionService(
            visitorRetention,
            services.GetRequiredService<IdleVisitors>(),
            services.GetRequiredService<SignIns>(),
            services.GetRequiredService<FormDrafts>(),
            services.GetRequiredService<PressLog>(),
            services.GetRequiredService<TimeProvider>(),
            services.GetRequiredService<ILogger<VisitorRetentionService>>()));
    }

    private static void AddPages(IServiceCollection services) =>
        services
            .AddMudServices(mud =>
            {
                mud.SnackbarConfiguration.PositionClass = Defaults.Classes.Position.BottomCenter;
                mud.SnackbarConfiguration.VisibleStateDuration = 6000;

                // Each removal keeps its Undo for ten seconds, and the latest must not wait behind the others.
                mud.SnackbarConfiguration.MaxDisplayedSnackbars = 20;
                mud.SnackbarConfiguration.ShowTransitionDuration = 150;
                mud.SnackbarConfiguration.HideTransitionDuration = 150;
            })
            .AddRazorComponents(pages => pages.TempDataCookie = HostCookie.Notice)
            .AddInteractiveServerComponents(circuits =>
                circuits.DisconnectedCircuitMaxRetained = MaxDisconnectedCircuits)
            .AddHubOptions(hub =>
            {
                hub.MaximumReceiveMessageSize = MaxMessageBytes;
                StatefulReconnects.ConfigureHub(hub);
            });

    private static void MapPages(WebApplication app)
    {
        app.MapHealth();
        app.MapStaticAssets();
        app.MapFeatures();
        app.MapRazorComponents<App>().AddInteractiveServerRenderMode(circuits =>
        {
            circuits.ContentSecurityFrameAncestorsPolicy = "'none'";
            // A per-connection compression window costs more than it saves on a quiz's small messages.
            circuits.DisableWebSocketCompression = true;
        }).Add(StatefulReconnects.ConfigureEndpoint);
    }
}
