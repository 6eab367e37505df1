using System.Globalization;
using Interview.Web.Shared.Content;
using Interview.Web.Shared.Controls;
using Interview.Web.Shared.Forms;
using Interview.Web.Shared.Layout;
using Microsoft.AspNetCore.OutputCaching;
using Microsoft.Net.Http.Headers;

namespace Interview.Web.Shared.Visitors;

/// <summary>Caches whole pages for visitors who haven't saved anything yet.</summary>
internal sealed class NewVisitorCachePolicy(LiveContent content, IAnnouncementSource announcements) : IOutputCachePolicy
{
    public const string Policy = nameof(NewVisitorCachePolicy);

    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(10);

    public static void AddTo(IServiceCollection services) => services.AddOutputCache(cache =>
    {
        cache.SizeLimit = 32 * 1024 * 1024;
        cache.UseCaseSensitivePaths = true;
        cache.AddPolicy(Policy, policy => policy.AddPolicy<NewVisitorCachePolicy>(), excludeDefaultPolicy: true);
    });

    /// <inheritdoc/>
    public ValueTask CacheRequestAsync(OutputCacheContext context, CancellationToken cancellation)
    {
        var http = context.HttpContext;
        var request = context.HttpContext.Request;
        var isNewVisitor = http.User.GetVisitorId() is null && !FormNotice.IsWaiting(request);
        if (HttpMethods.IsGet(request.Method) && !request.QueryString.HasValue && isNewVisitor)
        {
            context.EnableOutputCaching = true;
            context.AllowCacheLookup = true;
            context.AllowCacheStorage = true;
            context.AllowLocking = true;
            context.ResponseExpirationTimeSpan = Lifetime;
            context.CacheVaryByRules.HeaderNames = HeaderNames.AcceptEncoding;
            context.CacheVaryByRules.VaryByValues[Policy] = BuildVaryKey(http);
        }

        return ValueTask.CompletedTask;
    }

    /// <inheritdoc/>
    public ValueTask ServeFromCacheAsync(OutputCacheContext context, CancellationToken cancellation) =>
        ValueTask.CompletedTask;

    /// <inheritdoc/>
    public ValueTask ServeResponseAsync(OutputCacheContext context, CancellationToken cancellation)
    {
        var response = context.HttpContext.Response;
        if (response.StatusCode != StatusCodes.Status200OK || response.Headers.SetCookie.Count > 0)
        {
            context.AllowCacheStorage = false;
        }

        return ValueTask.CompletedTask;
    }

    /// <summary>Combines everything that a cached page depends on besides its URL.</summary>
    private string BuildVaryKey(HttpContext http)
    {
        var appearance = Appearance.Read(http);
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{content.Current.Id} {VisitorLocale.Culture.Name} {appearance.ThemeName} {appearance.MotionName} "
            + $"{appearance.SingleKeys} {announcements.Announcement?.Text}");
    }
}
