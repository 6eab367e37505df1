using Microsoft.AspNetCore.StaticAssets;

namespace Interview.Web.Site.Hosting;

/// <summary>
/// Lets browsers cache files whose URL has a version, as in <c>fonts/inter.woff2?v=5</c>, since they never change. It
/// covers what the framework's fingerprinting doesn't: files referenced by stylesheets, and package assets, which the
/// framework compresses only at their plain URL.
/// </summary>
internal sealed class VersionedAssetMiddleware(RequestDelegate next)
{
    private const string VersionKey = "v";

    /// <summary>The URL of a package's file, including the package version.</summary>
    public static string GetUrl(string path, Type ofPackage) =>
        $"{path}?{VersionKey}={ofPackage.Assembly.GetName().Version}";

    public Task InvokeAsync(HttpContext context)
    {
        if (context.Request.Query.ContainsKey(VersionKey)
            && context.GetEndpoint()?.Metadata.GetMetadata<StaticAssetDescriptor>() is not null)
        {
            context.Response.OnStarting(static state =>
            {
                ((HttpResponse)state).Headers.CacheControl = "max-age=31536000, immutable";
                return Task.CompletedTask;
            }, context.Response);
        }

        return next(context);
    }
}
