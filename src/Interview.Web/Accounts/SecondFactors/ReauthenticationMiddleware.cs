using System.Security.Claims;
using Interview.Data.Accounts;
using Interview.Web.Accounts.Access;
using Interview.Web.Accounts.Forms;
using Interview.Web.Accounts.SigningIn;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Components.Endpoints;

namespace Interview.Web.Accounts.SecondFactors;

/// <summary>
/// Redirects users whose sign-in method is no longer accepted to the sign-in page and back. Until they open a page,
/// their requests are treated as a visitor's.
/// </summary>
internal sealed class ReauthenticationMiddleware(RequestDelegate next, CompanySignInRule company)
{
    private static readonly object Key = new();

    /// <summary>Flags a request whose sign-in method is no longer accepted.</summary>
    public static void FlagRequest(HttpContext context, ClaimsPrincipal user) => context.Items[Key] = user;

    public async Task InvokeAsync(HttpContext context, SignIns signIns)
    {
        if (context.Items[Key] is not ClaimsPrincipal user)
        {
            await next(context);
            return;
        }

        var metadata = context.GetEndpoint()?.Metadata;
        if (metadata?.GetMetadata<ComponentTypeMetadata>()?.Type is not { } page)
        {
            await next(context);
            return;
        }

        await signIns.End(user.GetVisitorId()!.Value, user.GetSignInId()!.Value, context.RequestAborted);
        await context.SignOutAsync();
        var isAnonymousAccountPage =
            page.IsAssignableTo(typeof(AccountForm)) && metadata.GetMetadata<IAuthorizeData>() is null;
        if (isAnonymousAccountPage)
        {
            // The user is already on a page that leads to signing in, so no redirect is needed.
            await next(context);
            return;
        }

        var reason = company.IsOn ? "company" : "password";
        context.Response.Redirect($"/account/sign-in?refused={reason}&returnUrl={VisitorCookie.GetReturnUrl(context)}");
    }
}
