using Interview.Data;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Authentication;

namespace Interview.Web.Accounts.SigningIn;

/// <summary>Treats a failed request as signed out if its user no longer exists.</summary>
/// <remarks>
/// <see cref="CookieValidator"/> trusts a cookie for up to a minute after another node deletes or merges its user.
/// Checking again only after a failure covers every page and form, without a query for each request.
/// </remarks>
internal sealed class DeletedUserMiddleware(RequestDelegate next, CookieValidator cookies)
{
    public async Task InvokeAsync(HttpContext context)
    {
        try
        {
            await next(context);
        }
        catch (Exception error) when (!context.Response.HasStarted && !DatabaseUnavailableException.IsOutage(error))
        {
            cookies.Invalidate(context.User.GetVisitorId());
            if (await cookies.IsValid(context.User))
            {
                throw;
            }

            context.Response.Clear();
            if (HttpMethods.IsGet(context.Request.Method))
            {
                await context.ChallengeAsync();
            }
            else
            {
                context.Response.StatusCode = StatusCodes.Status400BadRequest;
            }
        }
    }
}
