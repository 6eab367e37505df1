using Interview.Web.Accounts.SecondFactors;
using Interview.Web.Accounts.SigningIn;
using Interview.Web.Site.Operating.Monitoring;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Interview.Web.Site.Operating;

/// <summary>
/// Serves <c>/operating</c> during an outage to those who were signed in as operators when the database was last read.
/// </summary>
internal sealed class OperatingFallback(
    SiteMonitor monitor, IOptionsMonitor<CookieAuthenticationOptions> cookies, SecondFactorRule rule, TimeProvider time)
{
    public static Task Render(HttpContext context)
    {
        context.Response.Headers.CacheControl = "no-store";
        return new RazorComponentResult<OutageDocument>().ExecuteAsync(context);
    }

    public async Task<bool> AppliesTo(HttpContext context)
    {
        if (context.Request.Path != "/operating" || !IsOperator(context))
        {
            return false;
        }

        if (!monitor.View.IsUnreachable)
        {
            // If the database can still be read, this rules out a sign-in that has just ended.
            await monitor.Refresh(context.RequestAborted);
        }

        return monitor.View.Failure is not null && IsOperator(context);
    }

    private bool IsOperator(HttpContext context)
    {
        var options = cookies.Get(CookieAuthenticationDefaults.AuthenticationScheme);
        var ticket = options.TicketDataFormat.Unprotect(
            options.CookieManager.GetRequestCookie(context, options.Cookie.Name!));
        if (ticket?.Principal.GetSignInId() is not { } signIn)
        {
            return false;
        }

        return ticket.Properties.ExpiresUtc > time.GetUtcNow()
            && rule.Accepts(ticket.Principal)
            && monitor.View.OperatorSignIns.Contains(signIn);
    }
}
