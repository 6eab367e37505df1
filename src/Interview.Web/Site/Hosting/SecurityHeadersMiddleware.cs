using Interview.Web.Hiring.Api;
using Interview.Web.Shared.Forms;
using Interview.Web.Shared.Mud;
using Interview.Web.Simulations.Embedding;
using Microsoft.AspNetCore.StaticAssets;

namespace Interview.Web.Site.Hosting;

/// <summary>Adds security headers to every response, including errors and static files.</summary>
internal sealed class SecurityHeadersMiddleware(RequestDelegate next)
{
    /// <summary>
    /// Allows only same-origin scripts, styles, images, and connections, with no frames or inline code. Mock interview
    /// recordings play from the browser's memory.
    /// </summary>
    private const string Policy =
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; font-src 'self'; "
        + "connect-src 'self'; media-src blob:; manifest-src 'self'; form-action 'self'; base-uri 'self'; "
        + "frame-ancestors 'none'";

    /// <summary>
    /// MudBlazor's progress bars and charts, and the race widget's grid, use style attributes. Enhanced navigation
    /// keeps the first page's policy, so every page that can lead to them needs this one.
    /// </summary>
    private const string PagePolicy = $"{Policy}; style-src-attr 'unsafe-inline'";

    /// <summary>MudBlazor positions elements with style attributes, and its snackbars include inline styles.</summary>
    private static readonly string PolicyWithInlineStyles = Policy.Replace(
        "style-src 'self'", "style-src 'self' 'unsafe-inline'", StringComparison.Ordinal);

    /// <summary>Omits frame-ancestors, since even * would block slides opened from a file.</summary>
    private static readonly string EmbedPolicy = PagePolicy.Replace(
        "; frame-ancestors 'none'", "", StringComparison.Ordinal);

    /// <summary>The header that allows Blazor's enhanced navigation to patch this page into the current one.</summary>
    private const string EnhancedNavigation = "blazor-enhanced-nav";

    public Task InvokeAsync(HttpContext context)
    {
        // Use OnStarting, so that the headers survive an error page that clears the response.
        context.Response.OnStarting(static state =>
        {
            var context = (HttpContext)state;
            var headers = context.Response.Headers;
            var usesMudBlazor = UsesMudBlazorAttribute.IsAppliedTo(context);
            var frameRole = FramePolicyAttribute.FindRole(context);
            headers.ContentSecurityPolicy = frameRole switch
            {
                FrameRole.Framed => EmbedPolicy,
                FrameRole.Framing => $"{PagePolicy}; frame-src 'self'",
                _ when usesMudBlazor => PolicyWithInlineStyles,
                _ => IsHtml(context.Response) ? PagePolicy : Policy,
            };
            headers.XContentTypeOptions = "nosniff";

            // A page's URL can have a key, so no request may name it. But "no-referrer" would also hide a form's
            // origin, which is the only thing that a browser says about it over plain HTTP.
            headers["Referrer-Policy"] = "strict-origin";
            headers["Permissions-Policy"] = "camera=(), geolocation=(), microphone=(self)";

            // A form's response is the page that's already open, so it has the right policy.
            var isOtherPage = !FullLoadMiddleware.IsRequested(context.Request);
            SetEnhancedNavigation(headers, hasOwnPolicy: isOtherPage && (usesMudBlazor || frameRole is not null));
            SetCaching(context);
            if (IsScriptOrFont(context))
            {
                headers.AccessControlAllowOrigin = "*"; // a sandboxed frame has no origin, and loads these with CORS
            }

            return Task.CompletedTask;
        }, context);
        return next(context);
    }

    /// <summary>Pages and the API's responses can have names, scores, and personal links.</summary>
    private static void SetCaching(HttpContext context)
    {
        var isApi = context.Request.Path.StartsWithSegments(ApiEndpoints.BasePath, StringComparison.OrdinalIgnoreCase);
        if (isApi || (IsHtml(context.Response) && context.Response.Headers.CacheControl.Count == 0))
        {
            context.Response.Headers.CacheControl = "no-store";
        }
    }

    private static void SetEnhancedNavigation(IHeaderDictionary headers, bool hasOwnPolicy)
    {
        if (hasOwnPolicy)
        {
            headers.Remove(EnhancedNavigation); // the open page would keep its own policy
        }
        else if (headers.ContainsKey(EnhancedNavigation))
        {
            // The output cache returns it as "Allow". Blazor rejects that, and then loops if the link has a fragment.
            headers[EnhancedNavigation] = "allow";
        }
    }

    private static bool IsHtml(HttpResponse response) =>
        response.ContentType?.StartsWith("text/html", StringComparison.OrdinalIgnoreCase) == true;

    private static bool IsScriptOrFont(HttpContext context) =>
        context.GetEndpoint()?.Metadata.GetMetadata<StaticAssetDescriptor>() is { } asset
        && Path.GetExtension(asset.Route) is ".js" or ".woff2";
}
