using System.Globalization;
using Interview.Web.Shared.Visitors;

namespace Interview.Web.Accounts.Renewing;

/// <summary>Remembers a browser's last renewal, so that a provider that's down isn't asked on every page.</summary>
internal static class RenewalAttemptCookie
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromHours(1);

    private static readonly HostCookie Cookie = new("interview-renewal") { MaxAge = RetryDelay };

    public static void Write(HttpContext context, DateTimeOffset now) => context.Response.Cookies.Append(
        Cookie.Name!, now.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture), Cookie.Build(context));

    public static bool IsRecent(HttpContext context, DateTimeOffset now) =>
        long.TryParse(context.Request.Cookies[Cookie.Name!], CultureInfo.InvariantCulture, out var seconds)
        && seconds > (now - RetryDelay).ToUnixTimeSeconds();
}
