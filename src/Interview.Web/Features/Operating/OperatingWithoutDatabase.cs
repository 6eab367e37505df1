using Interview.Data;
using Interview.Web.Features.Accounts.SecondFactors;
using Interview.Web.Features.Accounts.SigningIn;
using Interview.Web.Features.Operating.Watching;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Interview.Web.Features.Operating;

/// <summary>
/// Answers <c>/operating</c> while the database is away, to those who were signed in as operators when it was last
/// read. Everyone else gets what they would get without this.
/// </summary>
internal sealed class OperatingWithoutDatabase(
    RequestDelegate next,
    SiteWatch watch,
    IOptionsMonitor<CookieAuthenticationOptions> cookies,
    SecondFactorRule rule,
    IServiceScopeFactory scopes,
    TimeProvider time)
{
    public Task InvokeAsync(HttpContext context) =>
        HttpMethods.IsGet(context.Request.Method) && context.Request.Path == "/operating" && IsOperator(context)
            ? Answer(context)
            : next(context);

    private async Task Answer(HttpContext context)
    {
        // A database that is known to be away isn't waited for.
        if (!watch.View.IsAway)
        {
            try
            {
                await next(context);
                return;
            }
            catch (Exception reason) when (
                !context.Response.HasStarted && DatabaseUnavailableException.IsCauseOf(reason))
            {
                // With this look, a sign-in that has just ended is out if the database can still be read.
                await watch.Look(context.RequestAborted);
                if (watch.View.Failure is null || !IsOperator(context))
                {
                    throw;
                }
            }
        }

        await ShowOutage(context);
    }

    private async Task ShowOutage(HttpContext context)
    {
        context.Response.Clear();
        context.Response.Headers.CacheControl = "no-store";

        // A request's services render one page, and may have begun with the other.
        var services = context.Features.Get<IServiceProvidersFeature>();
        await using var fresh = new RequestServicesFeature(context, scopes);
        context.Features.Set<IServiceProvidersFeature>(fresh);
        try
        {
            await new RazorComponentResult<OutageDocument>().ExecuteAsync(context);
        }
        finally
        {
            context.Features.Set(services);
        }
    }

    private bool IsOperator(HttpContext context)
    {
        var options = cookies.Get(CookieAuthenticationDefaults.AuthenticationScheme);
        var ticket = options.TicketDataFormat.Unprotect(
            options.CookieManager.GetRequestCookie(context, options.Cookie.Name!));
        return ticket?.Principal.SignInId() is { } signIn
            && ticket.Properties.ExpiresUtc > time.GetUtcNow()
            && rule.Accepts(ticket.Principal)
            && watch.View.OperatorSignIns.Contains(signIn);
    }
}
