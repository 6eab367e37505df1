using System.Collections.Immutable;
using System.Security.Claims;
using Interview.Data;
using Microsoft.AspNetCore.Http.Features;

namespace Interview.Web.Hosting;

/// <summary>While the database is away, shows what there is to read as a new visitor sees it, who needs none.</summary>
internal sealed partial class ReadingWithoutDatabase(
    RequestDelegate next, IServiceScopeFactory scopes, ILogger<ReadingWithoutDatabase> log)
{
    private static readonly ImmutableArray<PathString> Areas =
    [
        "/guides", "/glossary", "/sources", "/designs", "/scenarios", "/docs", "/search", "/try", "/code", "/keys",
        "/sandbox", "/embed", "/lookup", "/mock",
    ];

    public async Task InvokeAsync(HttpContext context)
    {
        try
        {
            await next(context);
        }
        catch (Exception reason) when (CanBeRead(context) && DatabaseUnavailableException.IsCauseOf(reason))
        {
            LogAway(reason.Message);
            context.Response.Clear();
            context.Request.Headers.Cookie = default;
            context.User = new ClaimsPrincipal(new ClaimsIdentity());
            context.Items.Clear();
            context.SetEndpoint(null);
            context.Request.RouteValues.Clear();

            // A browser's token must outlast this page, which would otherwise bring a new cookie for it.
            context.Response.OnStarting(() => Task.FromResult(context.Response.Headers.Remove("Set-Cookie")));
            var services = context.Features.Get<IServiceProvidersFeature>();
            await using var fresh = new RequestServicesFeature(context, scopes);
            context.Features.Set<IServiceProvidersFeature>(fresh);
            try
            {
                await next(context);
            }
            finally
            {
                context.Features.Set(services);
            }
        }
    }

    private static bool CanBeRead(HttpContext context) =>
        HttpMethods.IsGet(context.Request.Method)
        && !context.Response.HasStarted
        && (context.Request.Path.Value is "/" or "/mock"
            || Areas.Any(area => context.Request.Path.StartsWithSegments(area, StringComparison.OrdinalIgnoreCase)));

    [LoggerMessage(LogLevel.Warning, "A page is shown without its visitor's data: {Reason}")]
    private partial void LogAway(string reason);
}
