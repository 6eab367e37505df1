using System.Collections.Immutable;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Components.Endpoints;
using Microsoft.AspNetCore.StaticAssets;

namespace Interview.Web.Accounts.Access;

/// <summary>With <c>Site:RequireSignIn</c>, blocks anonymous users from every route that isn't listed here.</summary>
internal sealed class RequireSignInMiddleware(RequestDelegate next, SignInRule rule)
{
    /// <summary>These routes have no content, or require their own key, token, or seat.</summary>
    private static readonly ImmutableArray<PathString> PublicPaths =
    [
        "/account", "/error", "/not-found", "/offline", "/keys", "/healthz", "/metrics", "/_blazor", "/_framework",
        "/assess", "/reports", "/mock/room", "/mock/sessions", "/mock/reports", "/plans/calendar", "/emails/off",
        "/partners/calendar/{key}.ics", "/api/v1", "/api/{documentName}",
    ];

    /// <summary>Assessments and rooms need these routes, and their guests already have a cookie by then.</summary>
    private static readonly ImmutableArray<PathString> GuestPaths = ["/drafts", "/pictures", "/mock/calculator"];

    public Task InvokeAsync(HttpContext context)
    {
        var hasAccountCookie = context.Features.Get<AccountCookieFeature>() is not null;
        if (!rule.IsOn || hasAccountCookie)
        {
            return next(context);
        }

        if (context.GetEndpoint() is not RouteEndpoint endpoint || AllowsAnonymous(endpoint, context))
        {
            return next(context);
        }

        var isPage = endpoint.Metadata.GetMetadata<ComponentTypeMetadata>() is not null;
        if (isPage || context.Request.Headers.Accept.ToString().StartsWith("text/html", StringComparison.Ordinal))
        {
            return context.ChallengeAsync();
        }

        // A script would follow a redirect and mistake the sign-in page for the response.
        context.Response.StatusCode = StatusCodes.Status401Unauthorized;
        return Task.CompletedTask;
    }

    /// <summary>Determines whether a request gets through only because it has an account's cookie.</summary>
    public static bool IsAdmittedByCookie(HttpContext context) =>
        context.Features.Get<AccountCookieFeature>() is not null
        && context.GetEndpoint() is RouteEndpoint endpoint
        && !AllowsAnonymous(endpoint, context);

    private static bool AllowsAnonymous(RouteEndpoint endpoint, HttpContext context)
    {
        var route = new PathString($"/{endpoint.RoutePattern.RawText?.TrimStart('/')}");
        var isStaticAsset = endpoint.Metadata.GetMetadata<StaticAssetDescriptor>() is not null;
        if (isStaticAsset || context.Request.Path.Value == "/docs/privacy" || IsIn(PublicPaths))
        {
            return true;
        }

        return context.User.GetVisitorId() is not null && IsIn(GuestPaths);

        bool IsIn(ImmutableArray<PathString> areas) =>
            areas.Any(area => route.StartsWithSegments(area, StringComparison.Ordinal));
    }
}
