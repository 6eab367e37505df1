using Microsoft.AspNetCore.StaticAssets;

namespace Interview.Web.Hosting;

/// <summary>
/// Stylesheets, scripts, and pictures are the same for everyone. No cookie is checked for them, so they also load while
/// the database is away.
/// </summary>
internal sealed class FilesWithoutCookies(RequestDelegate next)
{
    public Task InvokeAsync(HttpContext context)
    {
        if (context.GetEndpoint()?.Metadata.GetMetadata<StaticAssetDescriptor>() is not null)
        {
            context.Request.Headers.Cookie = default;
        }

        return next(context);
    }
}
