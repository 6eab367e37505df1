using Interview.Data;

namespace Interview.Web.Shared.Visitors;

/// <summary>Gives each <see cref="HostCookie"/> its name, and falls back on a cookie that a release has set.</summary>
/// <remarks>That cookie may be another installation's. It then can't be decrypted, and is left as it is.</remarks>
internal sealed class HostCookieMiddleware(RequestDelegate next, DatabaseIdentity database)
{
    private static readonly HostCookie[] LastingCookies =
        [HostCookie.Visitor, HostCookie.Appearance, HostCookie.KnownBrowser];

    public Task InvokeAsync(HttpContext context)
    {
        context.Features.Set(database);
        var request = context.Request;
        foreach (var cookie in LastingCookies)
        {
            if (request.Cookies[cookie.SharedName] is { } value && !request.Cookies.ContainsKey(cookie.Name!))
            {
                request.Headers.Append("Cookie", $"{cookie.Name}={Uri.EscapeDataString(value)}");
            }
        }

        return next(context);
    }
}
