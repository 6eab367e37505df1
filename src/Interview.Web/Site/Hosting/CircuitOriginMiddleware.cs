using Interview.Web.Shared.Configuration;

namespace Interview.Web.Site.Hosting;

/// <summary>Checks the origin so that only our own pages can open circuits.</summary>
internal sealed partial class CircuitOriginMiddleware(
    RequestDelegate next, SiteUrl site, ILogger<CircuitOriginMiddleware> log)
{
    public Task InvokeAsync(HttpContext context)
    {
        var request = context.Request;
        if (!request.Path.StartsWithSegments("/_blazor", StringComparison.OrdinalIgnoreCase)
            || IsSameOrigin(request)
            || IsDisconnect(request))
        {
            return next(context);
        }

        if (GetOriginHost(request) is { } origin)
        {
            OriginRefused(origin, request.Host.Value);
        }

        context.Response.StatusCode = StatusCodes.Status403Forbidden;
        return context.Response.WriteAsync("This endpoint only serves this site's pages.");
    }

    /// <summary>
    /// A closing page sends this to free its memory, and Firefox and Safari report its origin as "null". The request
    /// names a circuit that only that page knows.
    /// </summary>
    private static bool IsDisconnect(HttpRequest request) =>
        HttpMethods.IsPost(request.Method)
        && request.Path.Equals("/_blazor/disconnect", StringComparison.OrdinalIgnoreCase)
        && request.Headers.Origin == "null";

    private bool IsSameOrigin(HttpRequest request)
    {
        // Browsers send Origin with every WebSocket and cross-site request. The scheme is ignored, because a proxy may
        // terminate TLS.
        if (string.IsNullOrEmpty(request.Headers.Origin))
        {
            return !request.HttpContext.WebSockets.IsWebSocketRequest && request.Method != HttpMethods.Connect;
        }

        return GetOriginHost(request) is { } origin
            && (origin.Equals(request.Host.Value, StringComparison.OrdinalIgnoreCase) || site.HasHost(origin));
    }

    private static string? GetOriginHost(HttpRequest request) =>
        Uri.TryCreate(request.Headers.Origin, UriKind.Absolute, out var origin) ? origin.Authority : null;

    [LoggerMessage(
        LogLevel.Warning,
        "A page on {Origin} couldn't connect, because the Host header is {Host}. If that page is yours, "
        + "have the proxy forward the Host header, or set Site:Address.")]
    private partial void OriginRefused(string origin, string? host);
}
