using Microsoft.AspNetCore.Authentication.OpenIdConnect;

namespace Interview.Web.Accounts.Providers;

/// <summary>Limits the cookies of unfinished sign-ins, which would otherwise exceed a proxy's header limit.</summary>
internal static class PendingSignInCookies
{
    private const int MaxSignIns = 5;
    private const string CorrelationPrefix = ".AspNetCore.Correlation.";

    /// <summary>By default, only the callback gets the cookies, so a new sign-in couldn't count them.</summary>
    private const string CookiePath = "/account";

    public static void Configure(CookieBuilder cookie)
    {
        cookie.Path = CookiePath;

        // Users return by a redirect, so the cookie doesn't have to accompany another site's form.
        cookie.SameSite = SameSiteMode.Lax;
        cookie.SecurePolicy = CookieSecurePolicy.SameAsRequest;
    }

    /// <summary>Makes room for one more sign-in. Browsers send older cookies first (RFC 6265, section 5.4).</summary>
    public static void DeleteOldest(HttpContext context)
    {
        var options = new CookieOptions { Path = CookiePath, Secure = context.Request.IsHttps };
        foreach (var prefix in new[] { CorrelationPrefix, OpenIdConnectDefaults.CookieNoncePrefix })
        {
            var names = context.Request.Cookies.Keys.Where(name => name.StartsWith(prefix, StringComparison.Ordinal));
            foreach (var name in names.SkipLast(MaxSignIns - 1))
            {
                context.Response.Cookies.Delete(name, options);
            }
        }
    }
}
