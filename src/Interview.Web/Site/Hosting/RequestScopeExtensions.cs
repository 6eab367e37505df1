using Microsoft.AspNetCore.Http.Features;

namespace Interview.Web.Site.Hosting;

internal static class RequestScopeExtensions
{
    /// <summary>
    /// Handles a request again with new services. The original ones can render only one page, and they remember who
    /// was signed in.
    /// </summary>
    public static async Task InvokeInNewScope(
        this IServiceScopeFactory scopes, HttpContext context, RequestDelegate handler)
    {
        var original = context.Features.Get<IServiceProvidersFeature>();
        await using var services = new RequestServicesFeature(context, scopes);
        context.Features.Set<IServiceProvidersFeature>(services);
        try
        {
            await handler(context);
        }
        finally
        {
            context.Features.Set(original);
        }
    }
}
